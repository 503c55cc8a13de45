package record_test

import (
	"bytes"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/record"
	"raftscope/engine/record/calls"
)

// sleepy is a log whose writes take a second.
type sleepy struct{ raft.LogStore }

func (sleepy) StoreLogs([]*raft.Log) error {
	time.Sleep(time.Second)
	return nil
}

// Each case begins with a call at 250 ms. The timer is due at 400 ms.
func TestOnlyAProcessThatStandsStillIsPaused(t *testing.T) {
	const ms = time.Millisecond
	for _, c := range []struct {
		name   string
		script func(*record.Recorder, raft.LogStore)
		want   string
	}{
		{"a pause", func(r *record.Recorder, _ raft.LogStore) { r.HoldTimer(300 * ms) }, "[{250ms 550ms}]"},
		{"a call comes before the timer", func(r *record.Recorder, _ raft.LogStore) {
			r.HoldTimer(301 * ms)
			time.Sleep(300 * ms)
			r.Mark("first")
		}, "[{250ms 550ms}]"},
		{"idle", func(*record.Recorder, raft.LogStore) {}, "[]"},
		{"a slow disk", func(_ *record.Recorder, logs raft.LogStore) { logs.StoreLogs([]*raft.Log{command("x")}) }, "[]"},
		{"the timer is a little late", func(r *record.Recorder, _ raft.LogStore) { r.HoldTimer(190 * ms) }, "[]"},
		{"too busy for the timer", func(r *record.Recorder, _ raft.LogStore) {
			r.HoldTimer(time.Second)
			for range 50 {
				time.Sleep(20 * ms)
				r.Mark("busy")
			}
		}, "[]"},
		{"switched off", func(r *record.Recorder, _ raft.LogStore) {
			r.Off()
			time.Sleep(time.Second)
			r.On()
		}, "[]"},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := newServer(t, "n1", record.Options{})
				logs := s.rec.Wrap(s.conf, s.fsm, sleepy{s.store}, s.store, s.snapshots, s.transport).Logs
				time.Sleep(250 * ms)
				s.rec.Mark("last sign of life")
				c.script(s.rec, logs)
				time.Sleep(3 * time.Second)

				var got []calls.Pause
				for _, b := range s.decoded() {
					got = append(got, b.Pauses...)
					if !b.Server.NoticesPauses {
						t.Errorf("batch %d does not say that pauses are noticed", b.Number)
					}
				}
				if fmt.Sprint(got) != c.want {
					t.Errorf("the pauses are %v, want %s", got, c.want)
				}
			})
		})
	}
}

// decoded is inMemory without the audit, for calls that raft has not made.
func (s *server) decoded() recording {
	var file bytes.Buffer
	_, err := s.rec.WriteTo(&file)
	must(s.t, err)
	return decodeRecording(s.t, file.Bytes())
}
