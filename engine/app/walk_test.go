package app

import (
	"container/list"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"log"
	"log/slog"
	"math/big"
	"net"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
	"unsafe"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	"go.etcd.io/bbolt"
)

type searchTree struct {
	key, value, height  int
	left, right, parent *searchTree
}

func treeOf(keys ...int) (root *searchTree) {
	for _, key := range keys {
		at, parent := &root, (*searchTree)(nil)
		for *at != nil {
			parent = *at
			parent.height++
			if at = &parent.right; key < parent.key {
				at = &parent.left
			}
		}
		*at = &searchTree{key: key, value: 10 * key, parent: parent}
	}
	return root
}

type link struct {
	n          int
	next, prev *link
}

type user struct{ friends []*user }

func clique(n int) map[int]*user {
	all := map[int]*user{}
	for i := range n {
		all[i] = &user{}
	}
	for i := range n * n {
		all[i/n].friends = append(all[i/n].friends, all[i%n])
	}
	return all
}

func TestFields(t *testing.T) {
	var shared struct {
		m sync.Map
		n atomic.Int64
		p atomic.Pointer[string]
		v atomic.Value
	}
	shared.m.Store("k", 1)
	shared.n.Store(2)
	shared.p.Store(new("x"))
	shared.v.Store([]bool{true})
	ring := &link{n: 1}
	ring.next = &link{2, ring, ring}
	selfMap, selfSlice := map[string]any{}, []any{nil}
	selfMap["me"], selfSlice[0] = selfMap, selfSlice
	order := list.New()
	lru := []any{order.PushBack("a"), order.PushBack("b"), order}
	type idle struct{}
	type stamped struct{ at time.Time }
	for want, value := range map[string]any{
		`5`:                                   5,
		`error "no: EOF"`:                     fmt.Errorf("no: %w", io.EOF),
		`error "<nil>"`:                       (*os.PathError)(nil),
		`"\x00\x1b"`:                          [2]byte{0, 27},
		`m["k"]: 1, n: 2, p: "x", v[0]: true`: &shared,
		`[0].n: 1, [1].n: 2, [2]: &value`:     ring,
		`["me"]: &value`:                      selfMap,
		`[0]: &value`:                         selfSlice,
		`[0].friends[0]: &[0]`:                clique(1),
		`[1].value: 10, [2].value: 20`:        treeOf(2, 1),
		`[1,2]: {}`:                           map[[2]int]struct{}{{1, 2}: {}},
		`[0].(type): idle`:                    []any{idle{}},
		`[1].at: 1970-01-01T00:00:01Z`:        map[int]stamped{1: {time.Unix(1, 0)}},
		`[0]: "-7", [1]: "1.2.3.4", [2]: 0.5`: []any{big.NewInt(-7), net.IPv4(1, 2, 3, 4), 0.5},
		`String: "x", Valid: true`:            sql.NullString{String: "x", Valid: true},
		`[0].Value: "a", [1].Value: "b", [2][0]: "a", [2][1]: "b"`: lru,
		`n: 1`: &struct {
			sync.RWMutex
			n int
			r *raft.Raft
			a *log.Logger
			b *slog.Logger
			c hclog.Logger
			d chan int
			f func()
		}{n: 1, r: &raft.Raft{}, a: log.Default(), b: slog.Default(), c: hclog.Default(), d: make(chan int), f: func() {}},
	} {
		if got := Flatten(value).String(); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestEqual(t *testing.T) {
	type box struct {
		m map[int]int
		s []int
		b []byte
	}
	one, now, long := new(1), time.Now(), strings.Repeat("x", 999)
	for name, c := range map[string]struct {
		a, b  any
		equal bool
	}{
		"nil and empty":     {box{}, box{map[int]int{}, []int{}, []byte{}}, true},
		"shared and copied": {[]*int{one, one}, []*int{new(1), new(1)}, true},
		"zones":             {now, now.Round(0).In(time.FixedZone("", 3600)), true},
		"after JSON":        {12_000_000, 12e6, true},
		"shapes":            {treeOf(1, 2, 3), treeOf(2, 3, 1), true},
		"graphs":            {clique(20), clique(20), true},
		"other graphs":      {clique(20), clique(21), false},
		"other trees":       {treeOf(1, 2, 3), treeOf(1, 2, 4), false},
		"swapped":           {[]int{1, 2}, []int{2, 1}, false},
		"empty value":       {map[int][]int{1: nil}, map[int][]int{}, false},
		"late byte":         {long + "a", long + "b", false},
		"nanosecond":        {now, now.Add(1), false},
	} {
		a, b := Flatten(c.a), Flatten(c.b)
		if text := Contrast(a, "here", b, "there"); (a.Hash() == b.Hash()) != c.equal || (text == "") != c.equal || len(text) > 600 {
			t.Errorf("%s: hashes %s and %s, difference %q", name, a.Hash(), b.Hash(), text)
		}
	}
}

func TestDiff(t *testing.T) {
	got := slices.Collect(Diff(Flatten(map[int]int{1: 1, 2: 2, 3: 3}), Flatten(map[int]int{2: 2, 3: 4, 5: 5})))
	if want := []FieldChange{{"[1]", "1", ""}, {"[3]", "3", "4"}, {"[5]", "", "5"}}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func readValue(value any) (stateReading, error) {
	r := stateReader{app: &App{State: func(raft.FSM) any { return value }}, walker: newWalker()}
	return r.read(nil)
}

func TestHandlesAreNoticed(t *testing.T) {
	file, err := os.Open("walk.go")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	type _Ctype_db struct{}
	for want, value := range map[string]any{
		"db (os.File)":        file,
		"db (bbolt.DB)":       &bbolt.DB{},
		"db (sql.DB)":         &sql.DB{},
		"db (unsafe.Pointer)": unsafe.Pointer(file),
		"db (*app._Ctype_db)": &_Ctype_db{},
		"":                    []any{os.Stderr, (*sql.DB)(nil), log.New(file, "", 0), uintptr(0)},
	} {
		if got, err := readValue(struct{ db any }{value}); got.unseen != want || err != nil {
			t.Errorf("got %q, %v, want %q", got.unseen, err, want)
		}
	}
}

func TestLimits(t *testing.T) {
	if got, err := readValue(make([]int, FieldsMax)); err != nil || got.Len() != FieldsMax {
		t.Errorf("at the limit: %d fields, %v", got.Len(), err)
	}
	type nest []nest
	endless := nest{nil}
	endless[0] = endless
	for _, value := range []any{make([]int, FieldsMax+1), make([]byte, bytesMax+1), make([]struct{}, 1<<30), endless} {
		if _, err := readValue(value); !errors.Is(err, errTooLarge) {
			t.Errorf("%T: got %v", value, err)
		}
	}
}
