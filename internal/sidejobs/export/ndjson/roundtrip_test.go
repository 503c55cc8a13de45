package ndjson_test

import (
	"bytes"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/export"
	"raftscope/internal/sidejobs/export/ndjson"
	"raftscope/internal/testing/exporttest"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/recorder"
	"raftscope/recorder/wire"
	"raftscope/replay/frames"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

var keptRecording = repo.Root + "/testdata/recordings/v1.rsc"

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// contents is everything that a round trip must keep.
type contents struct {
	header recorder.Header
	kinds  []sm.KindSpec
	events []sm.Event
	ending export.Ending
}

func contentsOf(t testing.TB, path string) (c contents) {
	t.Helper()
	file, err := frames.OpenFile(path)
	must(t, err)
	defer file.Close()
	c.header = file.Header()
	c.kinds, err = file.Kinds()
	must(t, err)
	var room frames.MemoryBudget
	must(t, file.EachFrame(0, func(f frames.Frame) error {
		c.events = append(c.events, f.Events...)
		return room.Take(&f, file.Size(), 0)
	}))
	if digest, complete := file.Digest(); complete {
		c.ending = export.Ending{Complete: true, Digest: digest, Lost: file.Lost()}
	}
	return c
}

func (c contents) lines(t testing.TB) string {
	t.Helper()
	var out strings.Builder
	x := export.New(export.Run{Header: c.header}, ndjson.New(&out))
	must(t, x.AddKinds(c.kinds))
	must(t, x.Take(c.events))
	must(t, x.End(c.ending))
	return out.String()
}

func imported(t testing.TB, lines string) (contents, ndjson.Summary) {
	t.Helper()
	r, err := ndjson.NewReader(strings.NewReader(lines))
	must(t, err)
	path := filepath.Join(t.TempDir(), "imported.rsc")
	must(t, ndjson.Save(path, r))
	return contentsOf(t, path), r.Summary()
}

// recorded returns a recording of some events, with a frame for each part.
func recorded(t *testing.T, payload recorder.Payload, parts ...[]sm.Event) []byte {
	t.Helper()
	path := filepath.Join(t.TempDir(), "run.rsc")
	file, err := recorder.Create(path, recorder.FileOptions{Payload: payload, Header: recorder.Header{Seed: 1<<64 - 1, Versions: map[string]string{`"é`: "1", "b": ""}}})
	must(t, err)
	must(t, file.WriteKinds(contentsOf(t, keptRecording).kinds))
	for _, events := range parts {
		must(t, file.Take(events))
		must(t, file.Flush())
	}
	must(t, file.Close())
	data, err := os.ReadFile(path)
	must(t, err)
	return data
}

func TestRoundTrip(t *testing.T) {
	events := contentsOf(t, keptRecording).events
	whole := recorded(t, recorder.Payload{}, events[:40], events[40:80], events[80:])
	pieces := bytes.SplitAfter(whole, []byte(wire.FrameMagic)) // the header, the kinds, 3 frames of events, the index and the end
	damaged := func(piece int) []byte {
		data := bytes.Clone(whole)
		data[len(bytes.Join(pieces[:piece], nil))+wire.FrameHeaderLen] ^= 1
		return data
	}
	for _, c := range []struct {
		name string
		data []byte
		end  string
	}{
		{"whole", whole, `"complete":true`},
		{"no events", recorded(t, recorder.Payload{}), `"digest":"0000000000000000"`},
		{"no payload", recorded(t, recorder.PayloadPrefix(0), events), `"complete":true`},
		{"a prefix of the payload", recorded(t, recorder.PayloadPrefix(2), events), `"complete":true`},
		{"births are lost", damaged(2), `"digest_of_lines"`},
		{"the last events are lost", damaged(4), `"lost_at_end"`},
		{"not closed", whole[:len(bytes.Join(pieces[:4], nil))+9], `"complete":false`},
		{"the largest event", recorded(t, recorder.Payload{}, []sm.Event{{Seq: wire.SeqMax, Type: sm.Note, Text: strings.Repeat(`"`, wire.PayloadMax-200)}}), ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowIf(t, c.name == "the largest event")
			tier.SlowAfterFirst(t)
			path := filepath.Join(t.TempDir(), "run.rsc")
			must(t, os.WriteFile(path, c.data, 0o600))
			want := contentsOf(t, path)
			lines := want.lines(t)
			if end := lines[strings.LastIndex(lines, "{"):]; !strings.Contains(end, c.end) {
				t.Errorf("the end is %s, expected %s in it", end, c.end)
			}
			got, summary := imported(t, lines)
			if !reflect.DeepEqual(got, want) || summary.Changed || summary.Cleaned.Count > 0 {
				t.Errorf("%+v: got %+v and %+v, expected %+v and %+v with the same kinds and events", summary, got.header, got.ending, want.header, want.ending)
			}
		})
	}
}

// There is only one vocabulary for events.
func TestLinesAreThoseOfEventsJSON(t *testing.T) {
	timeline := timelinetest.Recorded(t, keptRecording)
	c := contentsOf(t, keptRecording)
	lines := strings.SplitAfter(c.lines(t), "\n")[1+len(c.kinds):]
	for i := range c.events {
		var want strings.Builder
		enc := json.NewEncoder(&want)
		enc.SetEscapeHTML(false)
		must(t, enc.Encode(timeline.EventJSON(i, true)))
		if lines[i] != want.String() {
			t.Fatalf("got  %swant %s", lines[i], &want)
		}
	}
}

// A frame stores a text only once. Readers must not take such a small file for a bomb.
func TestRepeatedTextsStayReadable(t *testing.T) {
	tier.Slow(t)
	note := `{"type":"note","at":0,"text":"` + strings.Repeat("x", 10_000) + "\"}\n"
	if got, _ := imported(t, header+strings.Repeat(note, 3000)+end); len(got.events) != 3000 {
		t.Errorf("got %d events", len(got.events))
	}
}

func readAll(in io.Reader) (events []sm.Event, s ndjson.Summary, err error) {
	r, err := ndjson.NewReader(in)
	if err != nil {
		return nil, s, err
	}
	for {
		e, err := r.Next()
		if err == io.EOF {
			return events, r.Summary(), nil
		} else if err != nil {
			return nil, s, err
		}
		events = append(events, e)
	}
}

// Every field of every event comes back, even through a program that has only floats and sorts the fields.
func FuzzEvents(f *testing.F) {
	exporttest.Seed(f)
	f.Fuzz(func(t *testing.T, data []byte) {
		var out, rewritten bytes.Buffer
		want := exporttest.Events(data)
		exporttest.Export(t, want, ndjson.New(&out))
		for line := range bytes.Lines(out.Bytes()) {
			var fields map[string]any
			must(t, json.Unmarshal(line, &fields))
			must(t, json.NewEncoder(&rewritten).Encode(fields))
		}
		got, summary, err := readAll(&rewritten)
		must(t, err)
		if !slices.Equal(got, want) || summary.Changed {
			t.Errorf("%+v\ngot  %+v\nwant %+v", summary, got, want)
		}
	})
}

// What a Reader accepts can be exported and read again.
func FuzzLines(f *testing.F) {
	f.Add(header + job + born + `{"type":"attributed","at":1e3,"machine":"#1","key":"\u001b","value":"-9007199254740993","integer":true}` + "\n" + end)
	for _, c := range mistakes {
		f.Add(c.lines)
	}
	f.Fuzz(func(t *testing.T, lines string) {
		want, _, err := readAll(strings.NewReader(lines))
		if err != nil {
			if message := err.Error(); human.Clean(message) != message || len(message) > 1000 {
				t.Errorf("the error is %q", message)
			}
			return
		}
		got, _, err := readAll(strings.NewReader(contents{kinds: catalog.Specs(), events: want}.lines(t)))
		must(t, err)
		if !slices.Equal(got, want) {
			t.Errorf("got  %+v\nwant %+v", got, want)
		}
	})
}
