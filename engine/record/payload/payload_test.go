package payload

import (
	"cmp"
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"math"
	"math/rand"
	"net"
	"net/url"
	"os"
	"reflect"
	"strconv"
	"strings"
	"testing"
	"testing/quick"
	"time"
)

// touchy panics if one of its methods is called.
type touchy int

func (touchy) Error() string                { panic("called") }
func (touchy) String() string               { panic("called") }
func (touchy) Format(fmt.State, rune)       { panic("called") }
func (touchy) MarshalJSON() ([]byte, error) { panic("called") }

// wordy shows a call of its method where a panic would be recovered.
type wordy struct{}

func (wordy) Error() string { return "called" }

type result struct {
	n   int
	Err error
}

func TestAnswers(t *testing.T) {
	gone := errors.New("gone")
	_, syntax := strconv.Atoi("x")
	for i, c := range []struct {
		answer   any
		on, deep string // deep is empty if it is the same
	}{
		{nil, "", ""},
		{-3, "-3", ""},
		{"a\x1b[2J\n", `"a\x1b[2J\n"`, ""},
		{[3]any{true, math.NaN(), nil}, "[true, NaN, nil]", ""},
		{result{1, fmt.Errorf("x: %w", gone)}, `{n: 1, Err: error("x: gone")}`, ""},
		{errors.Join(gone, gone), `error("gone; gone")`, ""},
		{syntax, `error("strconv.Atoi: parsing \"x\": invalid syntax")`, ""},
		{context.DeadlineExceeded, `error("context deadline exceeded")`, ""},
		{&fs.PathError{}, `*fs.PathError({Op: "", Path: "", Err: nil})`, ""},
		{&fs.PathError{Err: wordy{}}, `*fs.PathError({Op: "", Path: "", Err: payload.wordy({})})`, `error(" : called")`},
		{touchy(4), "payload.touchy(4)", ""},
		{time.Unix(1, 5).In(time.FixedZone("", 3600)), "1970-01-01T00:00:01.000000005Z", ""},
		{struct{ at time.Time }{time.Now()}, "{at: <time.Time>}", ""},
		{make(chan int), "<chan int>", ""},
		{(*result)(nil), "nil", ""},
		{[]int(nil), "[]", ""},
		{&result{n: 1}, "<*payload.result>", "{n: 1, Err: nil}"},
		{result{}, "{Err: nil}", ""},
		{struct{ n int }{}, "{n: 0}", ""},
		{[]byte("abc"), "<[]uint8 of 3>", `"abc"`},
		{map[string]int{"b": 2, "a": 1}, "<map[string]int>", `{"a": 1, "b": 2}`},
		{map[*int]int{new(1): 1}, "<map[*int]int>", ""},
	} {
		for mode, want := range map[Mode]string{On: c.on, Deep: cmp.Or(c.deep, c.on)} {
			if got, hash := mode.Answer(7, c.answer); got != want || hash == 0 {
				t.Errorf("case %d, mode %d: got %s and %x, want %s", i, mode, got, hash, want)
			}
		}
	}
}

func TestHiddenFieldsStayInTheHash(t *testing.T) {
	type message struct {
		state [200]int // longer than any text
		Key   string
		size  int
		Count int
		rest  []byte
	}
	all := "*payload.message{state: [" + strings.Repeat("0, ", 199) + `0], Key: "k", size: 0, Count: 0, rest: ""}`

	text, hash := Deep.Answer(7, &message{[200]int{}, "k", 0, 0, nil})
	if want := `{Key: "k", Count: 0}`; text != want {
		t.Errorf("got %s, want %s", text, want)
	}
	if want := crc32.Update(7, crc32.IEEETable, []byte(all)); hash != want {
		t.Errorf("got the hash %x, want %x", hash, want)
	}
}

// address is a net.Addr of the user's.
type address struct{}

func (address) Network() string { return "called" }
func (address) String() string  { return "called" }

func TestStandardErrorsKeepTheirText(t *testing.T) {
	_, _, port := net.SplitHostPort("nohost")
	_, duration := time.ParseDuration("soon")
	_, date := time.Parse(time.DateOnly, "today")
	_, link := url.ParseRequestURI("%zz")
	for _, err := range []error{
		port, duration, date, link, hex.InvalidByteError('z'), os.ErrDeadlineExceeded, errors.Join(port),
		json.Unmarshal([]byte("1"), new(string)),
		&os.LinkError{Op: "rename", Old: "a", New: "b", Err: fs.ErrNotExist},
		&net.OpError{Op: "dial", Addr: &net.TCPAddr{Port: 1}, Err: os.NewSyscallError("connect", port)},
	} {
		if got := On.ErrorIn(result{Err: err}); got != err.Error() {
			t.Errorf("%T: got %q, want %q", err, got, err)
		}
	}
}

func TestOnlyDeepCallsTheUsersCode(t *testing.T) {
	for _, answer := range []any{
		wordy{}, &wordy{}, result{Err: wordy{}}, &result{Err: &wordy{}}, errors.Join(fs.ErrClosed, wordy{}),
		&url.Error{Err: &net.OpError{Err: wordy{}}}, &net.OpError{Addr: address{}, Err: fs.ErrClosed},
	} {
		for _, m := range []Mode{Off, On, Deep} {
			text, _ := m.Answer(7, answer)
			for _, got := range []string{text, m.ErrorIn(answer)} {
				if strings.Contains(got, "called") != (m == Deep) {
					t.Errorf("%T, mode %d: got %s", answer, m, got)
				}
			}
		}
	}
}

func TestModulesAreNotStandard(t *testing.T) {
	for path, want := range map[string]bool{"net/url": true, "kv": false, "main": false, "": false, "index": false, "index/fsm": false} {
		if got := isStandard(path, []string{"index"}); got != want {
			t.Errorf("%q: got %t", path, got)
		}
	}
}

func TestErrorIn(t *testing.T) {
	gone := errors.New("gone")
	behindPointer := "gone"
	if detectsRaces {
		behindPointer = ""
	}

	for i, c := range []struct {
		answer   any
		on, deep string
	}{
		{gone, "gone", "gone"},
		{result{Err: gone}, "gone", "gone"},
		{&result{Err: gone}, behindPointer, "gone"},
		{&struct{ error }{gone}, behindPointer, "gone"},
		{&result{}, "", ""},
		{(*result)(nil), "", ""},
		{touchy(4), "payload.touchy(4)", "payload.touchy(4)"},
		{new(touchy(4)), "<*payload.touchy>", "*payload.touchy(4)"},
		{result{}, "", ""},
		{(*touchy)(nil), "", ""},
		{&struct{ error }{}, "", ""},
	} {
		if on, deep := On.ErrorIn(c.answer), Deep.ErrorIn(c.answer); on != c.on || deep != c.deep {
			t.Errorf("case %d: got %q and %q, want %q and %q", i, on, deep, c.on, c.deep)
		}
	}
}

func hashOf(m Mode, answer any) uint32 {
	_, hash := m.Answer(7, answer)
	return hash
}

// With -race, this also shows that nothing reads what the other goroutine writes.
func TestSharedMemoryIsNotRead(t *testing.T) {
	pointer, slice, table, err := &result{}, []int{0}, map[int]int{}, new(touchy)
	for _, answer := range []any{pointer, slice, table, err, result{Err: err}, [2]any{pointer, table}, errors.Join(err)} {
		before := hashOf(On, answer)
		done := make(chan struct{})
		go func() {
			defer close(done)
			*pointer = result{pointer.n + 1, err}
			slice[0]++
			table[len(table)] = 1
			*err++
		}()
		hashOf(On, answer)
		On.ErrorIn(answer)
		<-done

		if hashOf(On, answer) != before {
			t.Errorf("the hash of %T depends on shared memory", answer)
		}
	}
}

func TestHashesAreEqualIfAnswersAre(t *testing.T) {
	type answer struct {
		Text  string
		Table map[string][]int8
		Next  *struct{ F float64 }
		Last  int64
	}
	generate := func(seed int64) answer {
		v, _ := quick.Value(reflect.TypeFor[answer](), rand.New(rand.NewSource(seed)))
		return v.Interface().(answer)
	}

	for seed := range int64(50) {
		a, same, other := generate(seed), generate(seed), generate(seed)
		other.Last++
		for _, m := range []Mode{On, Deep} {
			if hashOf(m, a) != hashOf(m, same) || hashOf(m, a) == hashOf(m, other) {
				t.Errorf("seed %d, mode %d", seed, m)
			}
		}
	}

	long := strings.Repeat("x", 1000)
	if hashOf(On, long+"a") == hashOf(On, long+"b") || hashOf(On, 1) == hashOf(On, 1.0) {
		t.Error("the hash only covers the text")
	}
}

func TestCyclesAndLargeValues(t *testing.T) {
	ring := map[int]any{}
	ring[0] = ring
	ring[1] = &ring
	var self, tree any
	self = &self
	wrapped := &fs.PathError{}
	wrapped.Err = wrapped
	joined := errors.New("")
	for range 100 {
		tree = [4]any{tree, tree, tree, tree}
		joined = errors.Join(joined, joined)
	}

	for i, answer := range []any{ring, self, wrapped, tree, joined, strings.Repeat("é", 1<<21), make([]struct{}, math.MaxInt32), [1 << 16]byte{}} {
		for _, m := range []Mode{On, Deep} {
			if text, _ := m.Answer(7, answer); text == "" || len(text) > answerMax || !isPrintable(text) {
				t.Errorf("case %d, mode %d: %q", i, m, text)
			}
		}
	}
}

func TestCommands(t *testing.T) {
	for data, want := range map[string]string{
		"":                              `""`,
		"no-op":                         `"no-op"`,
		"\x82\xa2op":                    `"\x82\xa2op"`,
		`{"op":"set"}` + "\n":           `{"op":"set"}`,
		"{\"\x1b\u202e":                 `"{\"\x1b\u202e"`,
		strings.Repeat("é", 999):        `"` + strings.Repeat("é", 62) + "…",
		`{"` + strings.Repeat("é", 999): `{"` + strings.Repeat("é", 61) + "…",
	} {
		if got := Command([]byte(data)); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestUnknownModeRecordsNothing(t *testing.T) {
	t.Setenv(Env, "no")
	if mode, err := FromEnv(); mode != Off || err == nil {
		t.Errorf("got mode %d and %v", mode, err)
	}
}
