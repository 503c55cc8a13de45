package record_test

import (
	"slices"
	"testing"
	"time"

	"raftscope/engine/record"
	"raftscope/engine/record/calls"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
)

// indexesIn returns the indexes that a server has stored, sent to a peer, and applied.
func indexesIn(r recording) (stored, applied map[uint64]bool, sent map[calls.ServerID]map[uint64]bool) {
	stored, applied, sent = map[uint64]bool{}, map[uint64]bool{}, map[calls.ServerID]map[uint64]bool{}
	for _, e := range commandsOf(r) {
		stored[e.Index] = true
	}
	for _, a := range callsOf[calls.Apply](r) {
		applied[a.Entries[0].Index] = true
	}
	for _, s := range callsOf[calls.Send](r) {
		if sent[s.To] == nil {
			sent[s.To] = map[uint64]bool{}
		}
		for i := range uint64(s.Request.Entries) {
			sent[s.To][s.Request.Position.Index+1+i] = true
		}
	}
	return stored, applied, sent
}

// One follower is so slow that it gets each block long after the leader has applied it.
func TestAllServersSampleTheSameWrites(t *testing.T) {
	tier.Slow(t)
	paths := servertest.Record(t, servertest.Options{Index: 1000, Term: 1, Record: record.Options{Sample: 4}}, func(c *servertest.Cluster) {
		c.Sleep(2 * time.Second)
		c.Servers[2].SlowDisk(10 * time.Millisecond)
		c.Write(32, 300)
		c.Sleep(5 * time.Second)
	})
	all := wantNoViolation(t, paths...)
	_, _, sent := indexesIn(all[0])
	answers := callsOf[calls.Answer](all[0])
	for _, s := range callsOf[calls.Send](all[0]) {
		picked := s.Request.Entries > 0 && (s.Request.Position.Index+1)%4000 < 1000
		if picked && !slices.ContainsFunc(answers, func(a calls.Answer) bool { return a.Op == s.Op }) {
			t.Fatalf("%+v has no answer", s)
		}
	}
	for i, r := range all {
		stored, applied, _ := indexesIn(r)
		to := r[0].Server.ID
		for index := uint64(1002); index < 10_600; index++ {
			if index%4000 >= 1000 {
				continue
			}
			if !stored[index] || !applied[index] || i > 0 && !sent[to][index] {
				t.Fatalf("%s, entry %d: stored %v, applied %v, sent %v; want all", to, index, stored[index], applied[index], sent[to][index])
			}
			delete(stored, index)
		}
		if len(stored) > []int{4000, 500, 500}[i] { // the leader records until the slow follower has the block
			t.Errorf("%s has %d of the 7,600 writes that are not picked", to, len(stored))
		}
		if !slices.ContainsFunc(r, func(b *calls.Batch) bool { return b.After == calls.AfterSample }) {
			t.Errorf("%s has no stretch after sampling", to)
		}
	}
}

func TestSamplingKeepsElectionsAndErrors(t *testing.T) {
	paths := servertest.Record(t, servertest.Options{Index: 1000, Term: 1, Record: record.Options{Sample: 1000}}, func(c *servertest.Cluster) {
		c.Sleep(5 * time.Second)
		c.Write(1, 10)
		c.Leader().Stop()
		c.Sleep(30 * time.Second)
		c.Write(1, 10)
	})
	r := slices.Concat(wantNoViolation(t, paths...)[1:]...)
	if !slices.Contains(callsOf[calls.Become](r), calls.Become{Role: calls.Leader}) {
		t.Error("the second election is missing")
	}
	var recorded, lastError time.Duration
	for _, b := range r {
		recorded += b.Until - b.At
		if slices.ContainsFunc(callsOf[calls.Line](recording{b}), func(l calls.Line) bool { return l.Message == "failed to heartbeat to" }) {
			lastError = b.At
		}
	}
	if lastError < 30*time.Second || recorded > 25*time.Second {
		t.Errorf("the last error is at %v, and two servers have recorded %v in 35 s", lastError, recorded)
	}
}

func TestRestartsAndSwitchingCauseNoViolations(t *testing.T) {
	tier.Slow(t)
	for _, o := range []record.Options{{}, {Off: true}, {Sample: 2}} {
		paths := servertest.Record(t, servertest.Options{Index: 700, Term: 1, TrailingLogs: 20, Tell: true, Record: o}, func(c *servertest.Cluster) {
			for round := range 3 {
				wait := c.Leader().Write(8, 40)
				for i := range 20 {
					if rec := c.Servers[i%3].Recorder(); i%2 == 0 {
						rec.Off()
					} else {
						rec.On()
					}
					c.Sleep(3 * time.Millisecond)
				}
				leader := c.Leader()
				if round == 1 {
					leader.Kill()
				} else {
					leader.Stop()
				}
				wait()
				c.Write(8, 30)
				c.Leader().Snapshot()
				leader.Start()
				c.Sleep(3 * time.Second)
			}
		})
		wantNoViolation(t, paths...)
	}
}
