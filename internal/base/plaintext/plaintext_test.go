package plaintext

import (
	"bufio"
	"bytes"
	"io"
	"strings"
	"testing"
	"testing/iotest"
	"unicode/utf8"
)

func TestEveryEncodingAndLineEnd(t *testing.T) {
	want := strings.Repeat("# Übung 名前 😀\n\nrun until leader\n", 200)
	for _, end := range []string{"\n", "\r\n", "\r", "\r\r\n"} {
		text := strings.ReplaceAll(want, "\n", end)
		files := map[string]Encoding{text: UTF8, BOM + text: UTF8WithBOM}
		for _, w := range wides {
			saved, _ := w.codec.NewEncoder().String(text)
			files[saved], files[saved[len(w.bom):]] = w.name, w.name
		}
		for saved, name := range files {
			got, err := io.ReadAll(iotest.OneByteReader(NewReader(strings.NewReader(saved))))
			if string(got) != want || err != nil || string(Decode([]byte(saved))) != want || EncodingOf([]byte(saved)) != name {
				t.Errorf("%s with %q: got %.40q, %v", name, end, got, err)
			}
		}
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
	got, err := io.ReadAll(NewReader(iotest.TimeoutReader(strings.NewReader("a\r"))))
	if string(got) != "a\n" || err != iotest.ErrTimeout {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestTidy(t *testing.T) {
	for line, want := range map[string]string{
		" a\tb \t\n": " a\tb", "a\u00a0b\u3000c\u202f": "a b c", "\ufeffU\u0308b\u200bung": "Übung",
		"12\xb5s\xa0\x93a\x94": "12µs “a”", "👩\u200d🔬 ㎡": "👩\u200d🔬 ㎡",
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

func TestLegacy(t *testing.T) {
	if got := Legacy("\ufffd\né St\xf6rung"); got == nil || *got != (LegacyError{2, 5, 0xf6}) {
		t.Errorf("got %#v", got)
	}
	if Legacy("Störung") != nil || Legacy("\xf6\x00") != nil {
		t.Error("UTF-8 or binary data is taken for a code page")
	}
}

func FuzzReader(f *testing.F) {
	for _, seed := range []string{"a\r\r\r\nb\r", "\xff\xfea\x00\r\x00\x00\xd8", "\x00\x00\xfe\xff\x00", BOM + "e\u0301\xa0"} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		text := Decode(data)
		slow, err := io.ReadAll(iotest.OneByteReader(NewReader(iotest.HalfReader(bytes.NewReader(data)))))
		if err != nil || !bytes.Equal(slow, text) || bytes.ContainsRune(text, '\r') {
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
