package ndjson_test

import (
	"errors"
	"io"
	"os"
	"strings"
	"testing"
	"testing/iotest"

	"raftscope/internal/sidejobs/export/ndjson"
	"raftscope/sm"
)

const (
	header = `{"type":"header"}` + "\n"
	job    = `{"type":"kind","name":"job","states":[{"name":"open","flags":["initial"],"next":["done"]},{"name":"done","flags":["final"]}]}` + "\n"
	born   = `{"type":"born","at":0,"machine":"job#1","to":"open"}` + "\n"
	end    = `{"type":"end"}` + "\n"
	begun  = header + job + born
)

var mistakes = []struct{ lines, want string }{
	{"", "line 1: the file is empty"},
	{"\x89RSC\r\n", "line 1: this is already a recording"},
	{"\x1b[2J", `line 1: got "\x1b[2J", expected a JSON object`},
	{"{\n", "line 1: the line ends in the middle of an object"},
	{born, "line 1: the header is missing"},
	{`{"type":"header","format":2}`, "line 1: format: got 2, expected 1"},
	{`{"type":"header","seed":-1}`, "line 1: seed: got -1, expected a whole number from 0 to"},
	{`{"type":"header","start":"9999-01-01T00:00:00Z"}`, "line 1: start: got"},
	{`{"type":"header","versions":[1]}`, "line 1: versions: got [1], expected strings by name"},
	{header + job + job, "line 3: the kind job comes twice"},
	{header + `{"type":"kind","name":"job","states":[{"nmae":"x"}]}`, `line 2: states: unknown field "nmae"`},
	{header + `{"type":"kind","name":"job","states":[{"name":"x"}]}`, "line 2: kind job: state x: it is not final"},
	{begun, "line 3: the file is cut off after this line"},
	{begun + born[:20], "line 4: the line ends in the middle of an object"},
	{begun + header, "line 4: a second header"},
	{begun + job, "line 4: a kind after an event"},
	{begun + end + "\n" + header, "line 6: a line after the end"},
	{begun + `{"type":"end","digest":"x"}`, `line 4: digest: got "x"`},
	{begun + `{"type":"end","complete":1}`, "line 4: complete: got 1, expected true or false"},
	{begun + `{} {}`, "line 4: more text after the object"},
	{begun + `{"at":x}`, "line 4: byte 7: invalid character 'x'"},
	{begun + `{"at":0}`, `line 4: missing field "type"`},
	{begun + `{"type":"move"}`, `line 4: unknown type "move". Did you mean "moved"?`},
	{begun + `{"type":"note"}`, `line 4: missing field "at"`},
	{begun + `{"type":"note","at":1.5}`, "line 4: at: got 1.5, expected a whole number"},
	{begun + `{"type":"note","at":1e19}`, "line 4: at: got 1e19, expected a whole number"},
	{begun + `{"type":"note","at":0,"at":1}`, `line 4: the field "at" comes twice`},
	{begun + `{"type":"note","at":0,"label":"x"}`, `line 4: unexpected field "label" in a line of type note`},
	{begun + `{"type":"note","at":0,"text":{"a":["}"]}}`, `line 4: text: got {"a":["}"]}, expected a string`},
	{begun + `{"type":"note","at":0,"seq":1}`, "line 4: seq: got 1, expected more than 1"},
	{begun + `{"type":"note","at":0,"life":4294967296}`, "line 4: life: got 4294967296"},
	{begun + `{"type":"note","at":0,"node":"` + strings.Repeat("n", 256) + `"}`, "line 4: node: got 256 bytes"},
	{begun + `{` + strings.Repeat(`"a":null,`, 64) + `"a":1}`, "line 4: too many fields"},
	{begun + `{"type":"closed","at":0}`, `line 4: missing field "machine"`},
	{begun + `{"type":"closed","at":0,"machine":"1"}`, `line 4: machine: got "1", expected a kind and a number`},
	{begun + `{"type":"closed","at":0,"machine":"exec#1"}`, `line 4: machine: got "exec#1", expected job#1`},
	{begun + `{"type":"closed","at":0,"machine":"job#1","kind":"exec"}`, `line 4: kind: got "exec", expected job`},
	{begun + `{"type":"closed","at":0,"machine":"job#1","to":"finished"}`, `line 4: to: unknown job state "finished", expected one of open, done`},
	{begun + `{"type":"closed","at":0,"machine":"#2","to":"done"}`, `line 4: to: got "done", expected a position`},
	{begun + `{"type":"born","at":0,"machine":"exec#2"}`, `line 4: machine: unknown kind "exec", expected job`},
	{begun + `{"type":"attributed","at":0,"machine":"job#1","key":"k"}`, `line 4: missing field "value"`},
}

func TestMistakes(t *testing.T) {
	for _, c := range mistakes {
		if _, _, err := readAll(strings.NewReader(c.lines)); err == nil || !strings.HasPrefix(err.Error(), c.want) {
			t.Errorf("got %v, expected %s", err, c.want)
		}
	}
}

type endless struct{}

func (endless) Read(b []byte) (int, error) {
	clear(b)
	return len(b), nil
}

func TestReadFails(t *testing.T) {
	if _, _, err := readAll(io.MultiReader(strings.NewReader(begun), endless{})); err == nil || !strings.HasPrefix(err.Error(), "line 4: the line is too long") {
		t.Errorf("an endless line: %v", err)
	}
	for _, lines := range []string{"", begun, begun + born[:9], begun + end} {
		if _, _, err := readAll(io.MultiReader(strings.NewReader(lines), iotest.ErrReader(os.ErrClosed))); !errors.Is(err, os.ErrClosed) {
			t.Errorf("after %q: %v", lines, err)
		}
	}
}

// Other programs write JSON in other ways. Without kinds, those of the catalog count.
func TestLinesOfOtherPrograms(t *testing.T) {
	got, summary, err := readAll(strings.NewReader("\ufeff" + header + "\r\n" +
		` { "at" : 1e+15, "machine": "node#1", "to": "follower", "cause": null, "label": "\ud83d\ude00\"", "type": "born", "life": 2.0 }` + "\r\n" +
		strings.TrimSpace(end)))
	must(t, err)
	if want := (sm.Event{Seq: 1, At: 1e15, Type: sm.Born, Machine: 1, Kind: "node", Text: `😀"`, Life: 2}); len(got) != 1 || got[0] != want || summary != (ndjson.Summary{Events: 1}) {
		t.Errorf("got %+v and %+v", got, summary)
	}
}

func TestProblemsAreCounted(t *testing.T) {
	got, summary, err := readAll(strings.NewReader(begun +
		`{"type":"note","at":0,"text":"a\u001b[2J\u202e\nb"}` + "\n" +
		`{"type":"closed","at":0,"seq":6,"machine":"job#2","to":"done"}` + "\n" + born + end))
	must(t, err)
	want := ndjson.Summary{Events: 4, Cleaned: ndjson.Problem{Count: 1, Line: 4}, Missing: ndjson.Problem{Count: 3, Line: 5},
		Refused: ndjson.Problem{Count: 2, Line: 5, Why: "unknown operation"}}
	if summary != want || got[1].Text != "a[2J b" {
		t.Errorf("got %+v and %q", summary, got[1].Text)
	}
}

func TestEditedLinesGetANewDigest(t *testing.T) {
	c := contentsOf(t, keptRecording)
	for _, stated := range []sm.Digest{c.ending.Digest, 7} { // as with and without payload
		c.ending.Digest = stated
		got, summary := imported(t, strings.Replace(c.lines(t), `"node":"n1"`, `"node":"n9"`, 1))
		var want sm.Digest
		for i := range got.events {
			want.Add(&got.events[i])
		}
		if !summary.Changed || got.ending.Digest != want {
			t.Errorf("got %+v and the digest %s, expected %s", summary, got.ending.Digest, want)
		}
	}
}
