package join

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/testing/tier"
)

// startAlone starts a server that bootstraps itself, and leads term 2.
func (w *world) startAlone(member int, born, dead time.Duration) *proc {
	p := w.start(member, born, dead)
	p.alone = true
	p.add(born+ms, calls.Set{Op: w.op(born + ms), Key: "CurrentTerm", Number: 2})
	p.add(born+2*ms, calls.Become{Role: calls.Leader})
	return p
}

// clustersAt lets the files grow up to a time of the world, and lists their clusters.
func (d *watched) clustersAt(at time.Duration) []*Cluster {
	time.Sleep(time.Until(d.began.Add(at)))
	d.grow("")
	all, err := Clusters(d.t.Context(), nil, Options{Watch: []string{d.dir}})
	if err != nil {
		d.t.Fatal(err)
	}
	return all
}

// Whenever the servers start and join, and whichever one the user follows, the last run has all that have joined.
func TestFollowedClustersMerge(t *testing.T) {
	tier.Slow(t)
	const end = 16 * sec
	for seed := range uint64(tier.Size(24)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(t, seed, "n1", "n2", "n3", "apart")
				n1 := w.startAlone(0, 0, end)
				for i := 1; i <= 2; i++ {
					p := w.startAlone(i, time.Duration(i)*sec+w.between(400*ms), end)
					w.lead(n1, 2, w.between(4*sec), end-sec, time.Duration(seed%2)*200*ms, p)
				}

				chooses := seed%3 > 0
				if chooses {
					w.startAlone(3, 3500*ms, end)
				}
				d := w.watch()
				if chooses {
					all := d.clustersAt(w.between(1700 * ms))
					d.chosen = all[w.rand.IntN(len(all))]
				}

				steps, outdated := d.steps(end, nil)
				for runs := 1; outdated != nil; runs++ {
					if runs > 4 {
						t.Fatalf("two starts and two joins have ended %d runs, the last with: %v", runs, outdated)
					}
					d.chosen = outdated.Merged
					steps, outdated = d.steps(end, outdated)
				}
				d.wantStretches(steps, Begins, "n1", "n2", "n3")
			})
		})
	}
}

func TestStrangerWithTheIDOfAnotherCluster(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, 1, "n1", "n2")
		n1 := w.startAlone(0, 0, 8*sec)
		namesake := w.startAlone(1, 100*ms, 8*sec)
		unrecorded := w.start(1, 0, 8*sec)
		w.lead(n1, 2, 2*sec, 7*sec, 200*ms, unrecorded)
		w.procs = []*proc{n1, namesake}

		d := w.watch()
		d.chosen = d.clustersAt(sec)[0]
		if _, outdated := d.steps(8*sec, nil); outdated != nil {
			t.Errorf("the run ends with: %v", outdated)
		}
	})
}
