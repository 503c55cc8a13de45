package record_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"raftscope/engine/record"
	"raftscope/engine/record/calls"
	"raftscope/engine/record/payload"
)

// consuming is a state machine that answers with its command, and then overwrites it.
type consuming struct{ raft.FSM }

func (consuming) Apply(log *raft.Log) any {
	defer clear(log.Data)
	return strings.ToUpper(string(log.Data))
}

func TestOnlyTestsRecordCommandsAndAnswers(t *testing.T) {
	const bare = "stored {3 7} 6 B  false, got {3 7} 6 B  false"
	for _, c := range []struct {
		name          string
		inTest, strip bool
		mode          payload.Mode
		want          string
	}{
		{"server", false, false, payload.Off, bare},
		{"off", true, false, payload.Off, bare},
		{"stripped", true, true, payload.On, bare + ", returned  false"},
		{"test", true, false, payload.On, `stored {3 7} 6 B "secret" true, got {3 7} 6 B "secret" true, returned "SECRET" true`},
	} {
		rec, err := record.Open("", record.Options{KeepTexts: true, PayloadOff: c.strip})
		must(t, err)
		defer rec.Close()
		if c.inTest {
			rec.BeginTest(t.Name(), c.mode)
		}
		conf, store, snapshots, transport := singleServer()
		w := rec.Wrap(conf, consuming{}, store, store, snapshots, transport)
		log := &raft.Log{Term: 3, Index: 7, Data: []byte("secret")}
		must(t, w.Logs.StoreLog(log))
		w.FSM.Apply(log)

		if got := contentsIn(t, rec); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

// contentsIn lists the entries and answers in a recording, and says whether each has a hash.
func contentsIn(t *testing.T, rec *record.Recorder) string {
	var file bytes.Buffer
	rec.WriteTo(&file)

	var all []string
	add := func(verb string, e calls.Entry) {
		all = append(all, fmt.Sprintf("%s %v %d B %s %t", verb, e.Position, e.Size, e.Label, e.Hash != 0))
	}
	for _, b := range (&solo{t: t}).batches(file.Bytes()) {
		for _, r := range b.Records {
			switch c := r.Call.(type) {
			case calls.Store:
				add("stored", c.Entries[0])
			case calls.Apply:
				add("got", c.Entries[0])
			case calls.Return:
				all = append(all, fmt.Sprintf("returned %s %t", c.Text, c.Hash != 0))
			}
		}
	}
	return strings.Join(all, ", ")
}
