package plainraft

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"raftscope/internal/base/datadir"
	"raftscope/internal/stores/evidence"
	"raftscope/internal/stores/store"
	"raftscope/internal/testing/tier"
)

var incidents = flag.Int("incidents", 50, "how many random incidents to try")

// rare are seeds whose incidents have shown a prediction to be wrong or incomplete.
var rare = []int{
	54,  // a server panics when it restarts with its own snapshot
	81,  // the only voter commits a configuration alone
	142, // raft ignores the snapshot of a recovery
	152, // a server deletes the leader's snapshot
	220, // half of the voters commit on their own
}

func TestMain(m *testing.M) {
	runtime.MemProfileRate = 0 // profiling draws random numbers
	os.Exit(m.Run())
}

// check holds the predictions for one incident against the truth.
type check struct {
	*incident
	t     *testing.T
	files *evidence.Cluster
	seen  map[string]int // how often the incidents had each interesting case
}

func TestRaftDoesWhatIsPredicted(t *testing.T) {
	tier.Slow(t)
	// With the settings of a cluster's process, each run is the same.
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	seen := map[string]int{}
	seeds := slices.Clone(rare)
	for seed := range *incidents {
		seeds = append(seeds, seed)
	}
	slices.Sort(seeds)
	for i, seed := range slices.Compact(seeds) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.SampleFew(t, i)
			defer runtime.GC()
			dir, err := os.MkdirTemp(datadir.Base(), "predictions") // snapshots are slow on a disk
			must(t, err)
			defer os.RemoveAll(dir)
			synctest.Test(t, func(t *testing.T) {
				rnd := rand.New(rand.NewPCG(uint64(seed), 0))
				c := &check{incident: newIncident(t, rnd, dir), t: t, seen: seen}
				c.open(c.nodes)
				c.all(rnd)
				c.open(some(rnd, c.nodes))
				c.all(rnd)
				c.startFromFiles(rnd)
				time.Sleep(time.Minute) // for the timeouts of requests
				if t.Failed() {
					t.Log("the incident: " + strings.Join(c.script, " ; "))
				}
			})
		})
	}
	t.Log(seen)
	if !tier.Full() {
		return
	}
	for _, what := range []string{"wins", "does not win", "told ok and lost", "dropped", "promoted", "several outcomes", "return to its old data"} {
		if seen[what] < 3 && seen["recoveries"] >= 100 {
			t.Errorf("only %d cases of: %s", seen[what], what)
		}
	}
}

// some returns a random subset that is not empty.
func some(rnd *rand.Rand, all []string) (chosen []string) {
	for _, i := range rnd.Perm(len(all))[:1+rnd.IntN(len(all))] {
		chosen = append(chosen, all[i])
	}
	slices.Sort(chosen)
	return chosen
}

// open reads the files of some nodes.
func (c *check) open(nodes []string) {
	files := evidence.Files{Names: map[string]string{}}
	for _, name := range nodes {
		s, err := store.Read(c.t.Context(), filepath.Join(c.dir, name))
		must(c.t, err)
		s.ID, files.Names[s.Path] = name, name
		files.Stores = append(files.Stores, s)
	}
	c.files = evidence.New(files)
}

func names(servers []*evidence.Server) (all []string) {
	for _, s := range servers {
		all = append(all, s.Name)
	}
	return all
}

func (c *check) errorf(format string, args ...any) {
	c.t.Helper()
	text := fmt.Sprintf(format, args...)
	for _, s := range c.files.Servers {
		var log []string
		for _, e := range s.Store.Entries {
			log = append(log, fmt.Sprintf("%d/%d", e.Term, e.Index))
		}
		text += fmt.Sprintf("\n%s: term %d, snapshot %d/%d, log %v", s.Name, s.Store.Term, s.Snapshot().Term, s.Snapshot().Index, log)
		for _, config := range append([]evidence.Configuration{s.Snapshot().Configuration}, s.Store.Configurations...) {
			text += fmt.Sprintf("\n    members from %d: %s", config.Index, c.files.Members(config))
		}
	}
	if !c.t.Failed() {
		c.t.Error(text)
	}
}

func (c *check) all(rnd *rand.Rand) {
	c.standings()
	for _, s := range c.files.Servers {
		c.election(s)
	}
	if keep := c.someToKeep(rnd); keep != nil {
		c.recovery(keep)
	}
}

// someToKeep leaves out servers that are empty, or whose recovery is predicted to be useless.
func (c *check) someToKeep(rnd *rand.Rand) []string {
	all := slices.DeleteFunc(slices.Clone(c.files.Servers), func(s *evidence.Server) bool {
		_, err := c.files.Recover([]string{s.Name})
		if err != nil && s.Store.Term > 0 && (trial{servers: []string{s.Name}, candidate: s.Name, recover: true}).run(c.t, c.incident).won {
			c.errorf("%v, but it won", err)
		}
		return err != nil
	})
	if len(all) == 0 {
		return nil
	}
	return some(rnd, names(all))
}

// version returns the version that has a write, if a log in the files has it.
func (c *check) version(w write) (v evidence.RangeVersion, ok bool) {
	for _, r := range c.files.Ranges {
		for _, v := range r.Versions {
			if r.Has(w.Index) && slices.ContainsFunc(v.Servers, w.isInLog) {
				return v, true
			}
		}
	}
	return v, false
}

func (w write) isInLog(s *evidence.Server) bool {
	e, ok := s.Entry(w.Index)
	return ok && e.Term == w.Term
}

// isIn returns the stretch that has the write.
func (w write) isIn(all []evidence.EntryRun) bool {
	return slices.ContainsFunc(all, func(s evidence.EntryRun) bool { return s.Has(w.Index) && slices.ContainsFunc(s.Servers, w.isInLog) })
}

// standings compares what the files prove with the recording. Entries can be safe although no node
// knew it, so election checks those that are said to be committed.
func (c *check) standings() {
	for _, r := range c.files.Ranges {
		for _, v := range r.Versions {
			for index := r.First; index <= r.Last; index++ {
				for _, s := range v.Servers {
					e, ok := s.Entry(index)
					switch term := c.committed[index]; {
					case !ok || term == 0:
					case v.Standing == evidence.Uncommitted && term == e.Term, v.Standing == evidence.Committed && term != e.Term:
						c.errorf("entry %d/%d of %s is said to be %s, but %d/%d was committed", e.Term, index, s.Name, v.Standing, term, index)
					}
				}
			}
		}
	}
}

// election lets a server campaign, among the servers in the files and among all.
func (c *check) election(s *evidence.Server) {
	r := trial{servers: names(c.files.Servers), candidate: s.Name}.run(c.t, c.incident)
	if r.won != (s.Election.Chance == evidence.CanWin) {
		c.errorf("can %s win? %q, but it won: %t", s.Name, s.Election.Text, r.won)
	}
	c.seen[map[bool]string{true: "wins", false: "does not win"}[r.won]]++
	if len(c.files.Servers) < len(c.nodes) {
		r = trial{servers: c.nodes, candidate: s.Name}.run(c.t, c.incident)
		if r.won && s.Election.Chance == evidence.CannotWin {
			c.errorf("can %s win? %q, but it won with the absent servers", s.Name, s.Election.Text)
		}
	}
	state := r.states[s.Name]
	if state == nil {
		return
	}
	for _, w := range c.writes {
		_, survives := state.Get(w.key)
		switch v, ok := c.version(w); {
		case !ok:
		case v.Standing == evidence.Committed && !survives:
			c.errorf("%s is said to be committed, but %s leads without it", w, s.Name)
		case !v.Unmatched && survives == w.isIn(s.Election.Lost):
			c.errorf("%s leads, and %s survives: %t. Predicted as lost: %v", s.Name, w, survives, s.Election.Lost)
		}
	}
}

// recovery recovers some servers, and lets each of them campaign.
func (c *check) recovery(keep []string) {
	predicted, err := c.files.Recover(keep)
	if err != nil {
		c.errorf("recover %v: %v", keep, err)
		return
	}
	c.seen["recoveries"]++
	if len(predicted.Outcomes) > 1 {
		c.seen["several outcomes"]++
	}
	for _, s := range predicted.Keep {
		r := trial{servers: keep, candidate: s.Name, recover: true}.run(c.t, c.incident)
		i := slices.IndexFunc(predicted.Outcomes, func(o evidence.RecoveryOutcome) bool { return slices.Contains(o.Leaders, s) })
		if r.won != (i >= 0) {
			c.errorf("after a recovery of %v, %s won: %t. The opposite was predicted", keep, s.Name, r.won)
		}
		if !r.won || i < 0 {
			continue
		}
		o := predicted.Outcomes[i]
		if r.states[s.Name] == nil || r.last != o.Survives.Index {
			c.errorf("after a recovery of %v, %s leads from entry %d, want entry %d and a new write", keep, s.Name, r.last, o.Survives.Index)
			continue
		}
		c.followers(predicted, s, r)
		for _, w := range c.writes {
			_, survives := r.states[s.Name].Get(w.key)
			if problem := c.fate(w, survives, o, predicted.Unseen); problem != "" {
				c.errorf("after a recovery of %v, %s leads, and %s %s", keep, s.Name, w, problem)
			}
		}
	}
}

// followers checks that the other servers get the leader's data and keep it, unless a warning says otherwise.
func (c *check) followers(predicted *evidence.Recovery, leader *evidence.Server, r result) {
	warns := func(s *evidence.Server, about string) bool {
		c.seen[about]++
		return strings.Contains(predicted.Risk, s.Name) && strings.Contains(predicted.Risk, about)
	}
	for _, s := range predicted.Keep {
		switch state := r.states[s.Name]; {
		case state == nil && !warns(s, "get stuck"):
			c.errorf("after a recovery of %v, %s does not catch up with %s", names(predicted.Keep), s.Name, leader.Name)
		case state != nil && state.Hash() != r.states[leader.Name].Hash():
			c.errorf("after a recovery of %v, %s has other data than the leader %s", names(predicted.Keep), s.Name, leader.Name)
		case r.restored[s.Name] != r.last && !warns(s, "return to its old data"):
			c.errorf("after a recovery of %v and a restart, %s restores another snapshot than the leader %s", names(predicted.Keep), s.Name, leader.Name)
		}
	}
}

// fate says what is wrong with the prediction for a write, or "".
func (c *check) fate(w write, survives bool, o evidence.RecoveryOutcome, unseen bool) string {
	v, inLog := c.version(w)
	lost := slices.ContainsFunc(o.Lost, func(s evidence.EntryRun) bool { return s.Has(w.Index) })
	committed := c.committed[w.Index] == w.Term
	for what, is := range map[string]bool{"told ok and lost": w.toldOK && !survives, "dropped": w.isIn(o.Dropped), "promoted": survives && !committed} {
		if is {
			c.seen[what]++
		}
	}
	switch {
	case (w.toldOK || committed) && !survives && !lost && !unseen:
		return "is lost without a warning"
	case survives && (w.isIn(o.Lost) || w.isIn(o.Dropped)):
		return "survives, although it was predicted to be gone"
	case survives && w.Index > o.Survives.Index:
		return "survives after the predicted end"
	case survives && !committed && v.Standing != evidence.Committed && !w.isIn(o.Promoted):
		return "becomes committed without a warning"
	case inLog && !v.Unmatched && survives != v.Has(o.Leaders[0]):
		return fmt.Sprintf("survives: %t. The opposite was predicted", survives)
	}
	return ""
}
