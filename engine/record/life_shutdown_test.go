package record_test

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/record"
	"raftscope/engine/record/calls"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Without a reason for the end of its recording, the next life of a server would prove a crash.
func TestStoppedRecorderIsNoCrash(t *testing.T) {
	tier.Slow(t)
	for name, c := range map[string]struct {
		options record.Options
		stop    func(*record.Recorder)
		warns   bool
	}{
		"closed":            {record.Options{}, func(r *record.Recorder) { r.Close() }, true},
		"closed in samples": {record.Options{Sample: 10}, func(r *record.Recorder) { r.Close() }, true},
		"off":               {record.Options{}, (*record.Recorder).Off, false},
	} {
		t.Run(name, func(t *testing.T) {
			var run *replay.Timeline
			synctest.Test(t, func(t *testing.T) {
				s := newServer(t, "n1", c.options).lead()
				s.write(1100)
				time.Sleep(3 * time.Second)
				c.stop(s.rec)
				s.write(1)
				s.end()
				time.Sleep(time.Minute)
				var err error
				s.rec, err = record.Open(s.path, c.options)
				must(t, err)
				s.start()
				<-s.LeaderCh()
				s.recorded()
				run = servertest.Join(t, s.path)
			})
			v := run.View()
			var ends []string
			for _, m := range v.ByKind(catalog.Node) {
				ends = append(ends, catalog.Node.StateName(v.Of(m).State()))
			}
			unseen, stopped := catalog.Node.StateName(catalog.NodeUnseen), catalog.Node.StateName(catalog.NodeStopped)
			if got := slices.Compact(ends); !slices.Equal(got, []string{unseen, stopped}) {
				t.Errorf("the lives end as %v", got)
			}
			if got := strings.Join(run.Join().Warnings, " "); strings.Contains(got, "closed while raft was running") != c.warns {
				t.Errorf("the warnings are %q", got)
			}
		})
	}
}

func TestEarlyCloseWarns(t *testing.T) {
	withSolo(t, record.Options{}, func(t *testing.T, s *solo) {
		s.check(s.Close())
		s.wantLog("00:01 [WARN]  the recorder is closed while raft is running, so the recording ends here. Call Close after Shutdown: server=n1")
	})
	withSolo(t, record.Options{}, func(t *testing.T, s *solo) {
		s.check(s.node.Shutdown().Error())
		s.check(s.Close())
		s.wantLog()
	})
}

func TestClientsAnswersAfterShutdown(t *testing.T) {
	var v replay.View
	synctest.Test(t, func(t *testing.T) {
		s := newServer(t, "n1", record.Options{}).lead()
		must(t, s.rec.Apply(s.Raft, []byte("x"), 0).Error())
		must(t, s.Shutdown().Error())
		late := s.rec.Apply(s.Raft, []byte("y"), 0)
		time.Sleep(time.Second)
		late.Error()
		s.rec.Apply(s.Raft, []byte("z"), 0).Error()
		time.Sleep(time.Minute)
		if r := s.recorded(); r[len(r)-1].Until-r[0].At > 10*time.Second {
			t.Errorf("it records a server that has shut down:\n%s", r)
		}
		v = servertest.Join(t, s.path).View()
	})
	var told []string
	for _, m := range v.ByKind(catalog.Exec) {
		told = append(told, v.Of(m).Text(catalog.AttrTold))
	}
	if want := []string{"ok", raft.ErrRaftShutdown.Error(), raft.ErrRaftShutdown.Error()}; !slices.Equal(told, want) {
		t.Errorf("clients were told %q, want %q", told, want)
	}
}

func TestSlowAnswerAfterShutdown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, p := newFollower(t, record.Options{})
		gate := make(chan struct{})
		s.store = blocking{s.store, gate}
		s.start()
		p.post(appendEntries(2, 1, 1, 0, command("x")))
		synctest.Wait()
		s.Shutdown()
		time.Sleep(2 * time.Second)
		close(gate)
		time.Sleep(time.Second)
		if r := readRecording(t, s.path); len(callsOf[calls.Answer](r)) != 1 || !strings.HasSuffix(r.String(), "Become{Role:3}\n") {
			t.Errorf("want the answer, then the shutdown:\n%s", r)
		}
	})
}

func TestCloseWaitsForClientsThatTheShutdownHasWoken(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newServer(t, "n1", record.Options{}).lead()
		must(t, s.Shutdown().Error())
		future := s.rec.Apply(s.Raft, []byte("x"), 0)
		record.DelayAnswer(future, 10*time.Millisecond)
		go future.Error()
		synctest.Wait()
		if done := callsOf[calls.Done](s.recorded()); done[len(done)-1].Err != raft.ErrRaftShutdown.Error() {
			t.Errorf("the last answer is %+v", done[len(done)-1])
		}
		time.Sleep(time.Second)
	})
}
