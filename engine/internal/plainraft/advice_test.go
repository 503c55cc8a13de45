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

	"raftscope/engine/app/nodedir"
	"raftscope/engine/kv"
	"raftscope/internal/base/datadir"
	"raftscope/internal/stores/evidence"
	"raftscope/internal/stores/store"
	"raftscope/internal/testing/tier"
)

var advised = flag.Int("advised", 50, "in how many random incidents to follow the advice")

// rareAdvice are seeds whose incidents have shown advice to be wrong or incomplete.
var rareAdvice = []int{
	78,  // both sides of a split have different entries of one term
	139, // a follower cannot remove the first entry after its snapshot
	185, // a snapshot hides that the kept server has other entries
	810, // the leader puts its no-op where a follower cannot remove an entry
}

// mishaps are what happens to the servers after a random incident.
var mishaps = []struct {
	name   string
	happen func(*operator)
}{
	{"none", func(*operator) {}},
	{"move", (*operator).move},
	{"swap", (*operator).swap},
	{"split", (*operator).split},
	{"wipe", (*operator).wipe},
}

// operator does what a recovery's advice says, and knows the truth.
type operator struct {
	*check
	rnd       *rand.Rand
	addresses map[string]string // where each server is now
	recovered bool              // some servers were recovered without the others
	isSplit   bool              // both sides have committed writes
}

func TestAdviceWorks(t *testing.T) {
	tier.Slow(t)
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	defer debug.SetGCPercent(debug.SetGCPercent(-1))

	seen := map[string]int{}
	seeds := slices.Clone(rareAdvice)
	for seed := range *advised {
		seeds = append(seeds, seed)
	}
	slices.Sort(seeds)

	for _, seed := range slices.Compact(seeds) {
		mishap := mishaps[seed%len(mishaps)]
		t.Run(fmt.Sprint(mishap.name, "-", seed), func(t *testing.T) {
			tier.QuickIf(t, seed < 2*len(mishaps) || slices.Contains(rareAdvice, seed))
			defer runtime.GC()
			dir, err := os.MkdirTemp(datadir.Base(), "advice")
			must(t, err)
			defer os.RemoveAll(dir)

			synctest.Test(t, func(t *testing.T) {
				rnd := rand.New(rand.NewPCG(uint64(seed), 1))
				o := &operator{check: &check{incident: newIncident(t, rnd, dir), t: t, seen: seen}, rnd: rnd}
				o.addresses = map[string]string{}
				for _, name := range o.nodes {
					o.addresses[name] = name
				}

				mishap.happen(o)
				o.collect()
				o.checkSides()
				o.follow(nil)
				o.follow(some(rnd, o.nodes))
				time.Sleep(time.Minute) // for the timeouts of requests
			})
		})
	}
	t.Log(seen)
}

func (o *operator) move() {
	for _, name := range some(o.rnd, o.nodes) {
		o.addresses[name] = name + "-new"
	}
}

func (o *operator) swap() {
	order := o.rnd.Perm(len(o.nodes))
	a, b := o.nodes[order[0]], o.nodes[order[1]]
	o.addresses[a] = b
	o.addresses[b] = a
}

// wipe deletes a server's data. One request of a leader can have given it a term since.
func (o *operator) wipe() {
	dir := filepath.Join(o.dir, pick(o.rnd, o.nodes...))
	must(o.t, os.RemoveAll(dir))
	must(o.t, os.Mkdir(dir, 0o700))

	db, err := nodedir.Unsynced.Open(dir)
	must(o.t, err)
	must(o.t, db.SetUint64(nodedir.KeyTerm, pick[uint64](o.rnd, 0, 2, 2)))
	must(o.t, db.Close())
}

// split recovers a minority, and starts the others as they are. Both sides get writes.
func (o *operator) split() {
	o.collect()
	recovered := some(o.rnd, o.nodes)
	recovered = recovered[:min(len(recovered), (len(o.nodes)-1)/2)]
	r, err := o.files.Recover(recovered)
	if err != nil {
		return
	}

	others := slices.DeleteFunc(slices.Clone(o.nodes), func(name string) bool { return slices.Contains(recovered, name) })
	o.recovered = true
	first := o.serve(recovered, r.Peers)
	second := o.serve(others, nil)
	o.isSplit = first && second
}

// serve runs one side of a split for a while, and reports whether it has committed writes.
func (o *operator) serve(side []string, peers []evidence.Member) bool {
	newest := slices.MaxFunc(side, func(a, b string) int { return o.files.Named(a).Last.Compare(o.files.Named(b).Last) })
	st := startSite(o.t, o.dir, newest, side, o.addresses, peers)
	defer st.stop()

	for i := range 1 + o.rnd.IntN(6) {
		leader, w := st.write(fmt.Sprint(side[0], "-", i))
		if leader == "" {
			return false
		}
		o.writes = append(o.writes, w)
		if o.rnd.IntN(6) == 0 {
			st.servers[leader].Snapshot().Error() // raft refuses one right after a change of members
		}
	}
	time.Sleep(time.Second)
	return true
}

// collect reads all files, and adds the address that each server's own log would show.
func (o *operator) collect() {
	files := evidence.Files{Names: map[string]string{}}
	for _, name := range o.nodes {
		s, err := store.Read(o.t.Context(), filepath.Join(o.dir, name))
		must(o.t, err)
		s.ID = name
		files.Names[s.Path] = name
		files.Stores = append(files.Stores, s)
		files.Known = append(files.Known, evidence.Identity{Name: name, ID: name, Address: o.addresses[name], OwnAddress: o.addresses[name]})
	}
	o.files = evidence.New(files)
}

// checkSides requires that a split is found, and that none is found without a recovery.
func (o *operator) checkSides() {
	if o.isSplit {
		o.seen["splits"]++
	}
	if found := len(o.files.Sides) > 0; o.isSplit && !found || !o.recovered && found {
		o.errorf("there is a split: %t, but the files show %d sides", o.isSplit, len(o.files.Sides))
	}
}

// follow tries all that the advice for some servers offers: a plain start, its peers.json, and the better choices.
func (o *operator) follow(keep []string) {
	r, err := o.files.Recover(keep)
	if err != nil {
		return
	}

	if r.Needless && o.isSplit {
		o.errorf("keep %v: a split cluster is said to need no recovery", keep)
	}
	if len(r.Start) > 0 {
		o.start(r)
	}

	if r.Risk == "" {
		o.recover(r)
	} else if len(r.Better) == 0 {
		o.errorf("keep %v: the advice is against the peers.json, and has no better one", keep)
	}

	for _, choice := range r.Better {
		o.seen["better choices"]++
		better, err := o.files.Recover(names(choice.Keep))
		must(o.t, err)
		if better.Risk != "" {
			o.errorf("keep %v: the advice is against its better choice %v", keep, better.Names())
		}
		o.recover(better)
	}
}

// bringBack starts servers on copies of their files. It calls then if they elect a leader, and all get its data.
func (o *operator) bringBack(candidate string, servers []string, peers []evidence.Member, then func(leader string, has func(write) bool)) {
	dir := filepath.Join(o.dir, "trial")
	defer os.RemoveAll(dir)
	for _, name := range servers {
		must(o.t, os.CopyFS(filepath.Join(dir, name), os.DirFS(filepath.Join(o.dir, name))))
	}
	st := startSite(o.t, dir, candidate, servers, o.addresses, peers)
	defer st.stop()

	leader, _ := st.write("afterwards")
	if leader == "" {
		o.errorf("%v with the peers %v elect no leader", servers, peers)
		return
	}
	if other := st.differing(leader); other != "" {
		o.errorf("%v with the peers %v: %s has other data than the leader %s", servers, peers, other, leader)
		return
	}
	then(leader, func(w write) bool {
		_, ok := st.servers[leader].state.Get(w.key)
		return ok
	})
}

// start starts the servers that are said to need no recovery. Without doubts, no acknowledged write may be missing.
func (o *operator) start(r *evidence.Recovery) {
	o.seen["plain starts"]++
	winners := slices.DeleteFunc(slices.Clone(r.Start), func(s *evidence.Server) bool {
		voters := slices.DeleteFunc(slices.Clone(s.Election.Voters), func(v *evidence.Server) bool { return !slices.Contains(r.Start, v) })
		return s.Election.Chance != evidence.CanWin || len(voters)+1 < s.Latest().Quorum()
	})

	o.bringBack(pick(o.rnd, winners...).Name, names(r.Start), nil, func(leader string, has func(write) bool) {
		for _, w := range o.writes {
			if w.toldOK && !has(w) && len(r.Doubts) == 0 {
				o.errorf("%v need no recovery, but %s leads without %s", names(r.Start), leader, w.key)
			}
		}
	})
}

// recover uses the peers.json, and compares the fate of each write with the prediction.
func (o *operator) recover(r *evidence.Recovery) {
	o.seen["recoveries"]++
	if r.Incomplete != "" {
		if !slices.ContainsFunc(r.Keep, func(s *evidence.Server) bool { return !s.Member && s.Last.Index == 0 }) {
			o.errorf("the peers.json for %v is not complete: %s", r.Names(), r.Incomplete)
		}
		return
	}

	predicted := r.Outcomes[0]
	o.bringBack(pick(o.rnd, predicted.Leaders...).Name, r.Names(), r.Peers, func(_ string, has func(write) bool) {
		var wrong []string
		for _, w := range o.writes {
			mayBeGone := slices.ContainsFunc(slices.Concat(predicted.Lost, predicted.Uncompared), func(s evidence.EntryRun) bool {
				return s.Has(w.Index)
			})
			switch {
			case has(w) && (w.Index > predicted.Survives.Index || o.isAmong(w, predicted.Lost) || o.isAmong(w, predicted.Dropped)):
				wrong = append(wrong, w.key+" survives")
			case !has(w) && o.holds(predicted.Leaders[0], w):
				wrong = append(wrong, w.key+" of the leader is gone")
			case !has(w) && w.toldOK && !mayBeGone && !r.Unseen:
				wrong = append(wrong, fmt.Sprint(w, " is lost without a warning"))
			}
		}
		if len(wrong) > 0 {
			o.errorf("after a recovery of %v, %s", r.Names(), strings.Join(wrong, ", "))
		}
	})
}

// holds reports whether a server's log has a write. After a split, its index and term are not enough.
func (o *operator) holds(s *evidence.Server, w write) bool {
	found := false
	if w.isInLog(s) {
		must(o.t, s.Store.Log.Read(o.t.Context(), w.Index, w.Index, func(e evidence.Contents) bool {
			set, err := kv.Decode(e.Data)
			found = err == nil && set.Key == w.key
			return false
		}))
	}
	return found
}

func (o *operator) isAmong(w write, all []evidence.EntryRun) bool {
	return slices.ContainsFunc(all, func(s evidence.EntryRun) bool {
		return s.Has(w.Index) && slices.ContainsFunc(s.Servers, func(server *evidence.Server) bool { return o.holds(server, w) })
	})
}
