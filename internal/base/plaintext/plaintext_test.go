package plaintext

import (
	"bufio"
	"bytes"
	"io"
	"strings"
	"testing"
	"testing/iotest"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"

	"raftscope/internal/testing/tier"
)

func saveAs(e encoding.Encoding, text string) string {
	saved, _ := e.NewEncoder().String(text)
	return saved
}

func TestBOMAndCRLFChangeNothing(t *testing.T) {
	tier.Slow(t)
	want := strings.Repeat("# Übung 名前 😀 12µs\n\nrun until leader\n", 2000)
	for _, end := range []string{"\n", "\r\n"} {
		for _, e := range []encoding.Encoding{unicode.UTF8, unicode.UTF8BOM,
			unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), unicode.UTF16(unicode.BigEndian, unicode.UseBOM)} {
			saved := []byte(saveAs(e, strings.ReplaceAll(want, "\n", end)))
			got, err := io.ReadAll(NewReader(iotest.OneByteReader(bytes.NewReader(saved))))
			if string(got) != want || err != nil || string(Decode(saved)) != want || Check(got) != nil || CheckHead(saved) != nil {
				t.Errorf("%s with %q: got %.40q, %v", e, end, got, err)
			}
		}
	}
}

func TestOtherFormsAreRefused(t *testing.T) {
	const text = "ab\ntook 12µs, and then some more\ncd\n"
	for saved, want := range map[string]Flaw{
		saveAs(unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), text): {1, 2, 0},
		saveAs(unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM), text):    {1, 1, 0},
		saveAs(utf32.UTF32(utf32.LittleEndian, utf32.UseBOM), text):          {1, 1, 0},
		saveAs(utf32.UTF32(utf32.BigEndian, utf32.UseBOM), text):             {1, 1, 0},
		saveAs(utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM), text):       {1, 2, 0},
		saveAs(charmap.Windows1252, text):                                    {2, 8, 0xb5},
		strings.ReplaceAll(text, "\n", "\r"):                                 {1, 3, '\r'},
		strings.ReplaceAll(text, "\n", "\r\r\n"):                             {1, 3, '\r'},
	} {
		remedy := "is not UTF-8 text. Save the file as UTF-8"
		if want.Byte == '\r' {
			remedy = "Save the file with LF or CR LF line ends"
			if got := CheckHead([]byte(saved)); got == nil || *got != want {
				t.Errorf("%q: its head has %#v, want %#v", saved, got, want)
			}
		}
		if got := Check(Decode([]byte(saved))); got == nil || *got != want || !strings.HasSuffix(got.Error(), remedy) {
			t.Errorf("%q: got %#v, want %#v", saved, got, want)
		}
	}
}

func TestDamageIsNoOtherForm(t *testing.T) {
	for _, damage := range []string{strings.Repeat("\x00", 9000), "12\xc2", "\xe5\x90", "\xff\x00\x01", "1%\r2%\r3%\r4%\r5%"} {
		log := []byte(logLine + damage + logLine + logLine)
		if flaw := CheckHead(log); flaw != nil || !IsText(log) || !IsDamaged([]byte(damage+logLine)) || Check(log).Line != 2 {
			t.Errorf("%.20q: got %v", damage, flaw)
		}
	}
	if binary := []byte("\x01\x00\x02\x00\r\x00"); CheckHead(binary) != nil || IsText(binary) || IsDamaged([]byte("\ufffd µs\n")) {
		t.Error("binary data and text are confused")
	}
}

func TestOtherBytesPassThrough(t *testing.T) {
	for _, text := range []string{"", "a\x00", "\x00\x00\x00\x00\x00\x00a line\n", "caf\xe9", "\x01\x00\x02\x00\x03\x00"} {
		if got := Decode([]byte(text)); string(got) != text {
			t.Errorf("%q became %q", text, got)
		}
	}
}

func TestAnErrorIsNotLost(t *testing.T) {
	got, err := io.ReadAll(NewReader(iotest.TimeoutReader(strings.NewReader("abc\r\n"))))
	if string(got) != "abc\n" || err != iotest.ErrTimeout {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestTidy(t *testing.T) {
	for line, want := range map[string]string{
		" a\tb \t\n": " a\tb", "a\u00a0b\u3000c\u202f": "a b c", "\ufeffU\u0308b\u200bung": "Übung",
		"12\xb5s": "12\ufffds", "👩\u200d🔬 ㎡": "👩\u200d🔬 ㎡",
	} {
		for n := range 40 { // each position in the words of IsASCII
			if pad := strings.Repeat("-", n); TidyString(pad+line) != pad+want {
				t.Errorf("%q: got %q, want %q", pad+line, TidyString(pad+line), pad+want)
			}
		}
	}
	if line := []byte(logLine); &Tidy(line)[0] != &line[0] {
		t.Error("ASCII is copied")
	}
}

func FuzzReader(f *testing.F) {
	for _, seed := range []string{"a\r\r\r\nb\r", "\xff\xfea\x00\r\x00\x00\xd8", "\x00\x00\xfe\xff\x00", BOM + "e\u0301\xa0"} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		text := Decode(data)
		slow, err := io.ReadAll(iotest.OneByteReader(NewReader(iotest.HalfReader(bytes.NewReader(data)))))
		if err != nil || !bytes.Equal(slow, text) {
			t.Errorf("got %q at once, and %q, %v in pieces", text, slow, err)
		}
		if tidy := Tidy(text); !utf8.Valid(tidy) || !bytes.Equal(bytes.Map(Plain, tidy), tidy) {
			t.Errorf("%q is not tidy", tidy)
		}
	})
}

const logLine = "2026-03-01T16:00:00.000Z [WARN]  agent.server.raft: failed to contact: server-id=s2 time=500.1ms\n"

func BenchmarkLines(b *testing.B) {
	text := strings.Repeat(logLine, 10_000)
	b.ReportAllocs()
	b.SetBytes(int64(len(text)))
	for b.Loop() {
		in := bufio.NewReaderSize(NewReader(strings.NewReader(text)), 64<<10)
		for line, err := in.ReadSlice('\n'); err == nil; line, err = in.ReadSlice('\n') {
			Tidy(line)
		}
	}
}
