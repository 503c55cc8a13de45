package join

import (
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/testing/tier"
)

// wantClock checks what a run says about the clock of p, compared with that of ref at the start of the world.
func wantClock(t *testing.T, r *Run, p, ref *proc, marginMax time.Duration, ppm float64) {
	t.Helper()
	s, base := serverOf(r, p), serverOf(r, ref)
	ahead, drift := p.ahead-ref.ahead, p.drift-ref.drift
	// The clocks drift apart until the first message.
	if s.ClockOf != base.Node || (s.Ahead-ahead).Abs() > s.Margin+base.Margin+scale(sec, math.Abs(drift)/1e6)/4 || s.Margin > marginMax || math.Abs(s.Drift-drift) > ppm {
		t.Errorf("%s is %v ± %v and %.1f ppm ahead of %q, want %v and %.0f ppm ahead of %s", s.Node, s.Ahead, s.Margin, s.Drift, s.ClockOf, ahead, drift, base.Node)
	}
}

func serverOf(r *Run, p *proc) Server {
	all := r.Servers()
	return all[slices.IndexFunc(all, func(s Server) bool { return s.ID == p.server.ID })]
}

// wantLinks checks that all requests are linked, and that no delay is off by more than the margins allow.
func wantLinks(t *testing.T, got seen) {
	t.Helper()
	if got.missed > 0 || len(got.linked) == 0 || got.beyond > 0 {
		t.Errorf("%d links, %d missed (%d idle), off by %v, which is %v beyond the margins", len(got.linked), got.missed, got.idle, got.off, got.beyond)
	}
}

func wantWarnings(t *testing.T, r *Run, want ...string) {
	t.Helper()
	if got := r.Warnings(); !slices.EqualFunc(got, want, strings.Contains) {
		t.Errorf("warnings %q, want %q", got, want)
	}
}

func TestSkewAndDrift(t *testing.T) {
	tier.SlowSweep(t)
	for i, c := range []struct {
		name         string
		ahead        time.Duration
		length, pace time.Duration
	}{
		{"busy", 3 * sec, 20 * sec, 3 * ms},
		{"hours", -7 * time.Hour, 20 * sec, 20 * ms},
		{"idle", 3 * sec, 60 * sec, 0},
		{"idle for long", 3 * time.Hour, 10 * time.Minute, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.Sample(t, i)
			w, n1, n2, n3 := three(t, c.length+sec)
			n2.ahead = c.ahead
			w.lead(n1, 2, 20*ms, c.length, c.pace, n2, n3)
			r := open(t, w.files()...)
			wantLinks(t, w.verify(r))
			wantClock(t, r, n2, n1, 300*us, 5)
			wantClock(t, r, n3, n1, 300*us, 5)
			wantWarnings(t, r)
			if !r.Start().Equal(epoch) {
				t.Errorf("the run starts at %v, want %v", r.Start(), epoch)
			}
		})
	}
}

// No line fits these clocks: NTP slews one back and forth.
func TestDriftChanges(t *testing.T) {
	tier.Slow(t)
	w, n1, n2, n3 := three(t, 121*sec)
	n2.warp = func(at time.Duration) time.Duration { return scale(3*ms, math.Sin(at.Seconds()/10)) }
	w.lead(n1, 2, 20*ms, 40*sec, 20*ms, n2, n3)
	w.lead(n1, 2, 40*sec+200*ms, 120*sec, 0, n2, n3)
	r := open(t, w.files()...)
	got := w.verify(r)
	wantLinks(t, got)
	if got.off > 300*us {
		t.Errorf("off by %v", got.off)
	}
}

func TestWallClockSteps(t *testing.T) {
	w, n1, n2, n3 := three(t, 11*sec)
	n2.step = func(at time.Duration) time.Duration { return -time.Hour * min(at/(5*sec), 1) }
	w.lead(n1, 2, 20*ms, 10*sec, 10*ms, n2, n3)
	r := open(t, w.files()...)
	wantLinks(t, w.verify(r))
	wantClock(t, r, n2, n1, 200*us, 10)
	wantWarnings(t, r, "The wall clock of n2 stepped by -1h0m0s.")
}

// Nobody can measure this, so the margin must cover it.
func TestAsymmetricDelay(t *testing.T) {
	w, n1, n2, n3 := three(t, 61*sec)
	w.there, w.back, w.jitter = 20*ms, 2*ms, 2*ms
	w.lead(n1, 2, 20*ms, 60*sec, 50*ms, n2, n3)
	r := open(t, w.files()...)
	wantLinks(t, w.verify(r))
	wantClock(t, r, n2, n1, 13*ms, 30)
}

func TestIdleClusterWithJitter(t *testing.T) {
	tier.Slow(t)
	w, n1, n2, n3 := three(t, 121*sec)
	w.there, w.back, w.jitter = 10*ms, 10*ms, 3*ms
	w.lead(n1, 2, 20*ms, 120*sec, 0, n2, n3)
	r := open(t, w.files()...)
	wantLinks(t, w.verify(r))
}

// n3 never talks to n1's second life or to n4, and the first leader dies.
func TestLeadersChange(t *testing.T) {
	tier.Slow(t)
	w, n1, n2, n3 := three(t, 91*sec)
	n1.dead = 30 * sec
	again := w.restart(n1, 45*sec, 91*sec)
	w.elect(n1, 2, 15*ms, n2, n3)
	w.lead(n1, 2, 20*ms, 30*sec+100*ms, 20*ms, n2, n3)
	w.elect(n3, 3, 32*sec, n1, n2)
	w.lead(n3, 3, 32*sec+10*ms, 44*sec, 0, n1, n2)
	w.lead(n3, 3, 45*sec, 55*sec, 20*ms, again, n2)
	w.elect(again, 4, 57*sec, n2, n3)
	w.lead(again, 4, 57*sec+10*ms, 90*sec, 20*ms, n2, n3)
	r := open(t, w.files()...)
	got := w.verify(r)
	wantLinks(t, got)
	wantClock(t, r, n2, n1, 400*us, 5)
	wantClock(t, r, n3, n1, 400*us, 5)
	if want := "n1 died, "; !strings.HasPrefix(got.endings(), want) || strings.Count(got.endings(), "unknown") != 3 {
		t.Errorf("endings: %s", got.endings())
	}
	if s := serverOf(r, n2); s.Unlinked == 0 || s.Unlinked > 10 || s.Received < 2000 {
		t.Errorf("n2 has %d of %d requests unlinked, want those that n1 did not write", s.Unlinked, s.Received)
	}
}

func TestPausedMachine(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct {
		name        string
		who         int
		pause, pace time.Duration
	}{
		{"follower", 1, 5 * sec, 10 * ms},
		{"idle follower", 1, 5 * sec, 0},
		{"leader", 0, 400 * ms, 10 * ms},
		{"idle leader", 0, 400 * ms, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			w, n1, n2, n3 := three(t, 31*sec)
			p := w.procs[c.who]
			p.paused = [2]time.Duration{10 * sec, 10*sec + c.pause}
			w.lead(n1, 2, 20*ms, 30*sec, c.pace, n2, n3)
			r := open(t, w.files()...)
			got := w.verify(r)
			if got.missed > got.idle || got.idle > 8 {
				t.Errorf("%d requests are not linked, %d of them idle", got.missed, got.idle)
			}
			for op, at := range got.at {
				if truth := w.times[op]; (truth < 9*sec || truth > p.paused[1]+sec/2) && (at-truth).Abs() > ms {
					t.Fatalf("the request at %v is at %v in the run", truth, at)
				}
			}
			wantClock(t, r, n2, n1, 300*us, 20)
			wantWarnings(t, r, "The clock of "+string(p.server.ID)+" lost "+c.pause.String())
		})
	}
}

// The servers record for 400 ms of every 10 s, and not quite at the same time.
func TestSampledRecordings(t *testing.T) {
	w, n1, n2, n3 := three(t, 61*sec)
	w.lead(n1, 2, 20*ms, 60*sec, 10*ms, n2, n3)
	var paths []string
	for i, p := range w.procs {
		var kept []*calls.Batch
		for j, b := range w.batches(p) {
			if phase := (j + i/2) % 50; phase < 2 {
				if b.Number = uint64(len(kept) + 1); phase == 0 && j > 0 {
					b.After = calls.AfterSample
				}
				kept = append(kept, b)
			}
		}
		paths = append(paths, write(t, "n.rsc", encode(t, kept...)))
	}
	r := open(t, paths...)
	got := w.verify(r)
	wantLinks(t, got)
	wantClock(t, r, n2, n1, 500*us, 5)
	if n := strings.Count(got.endings(), "sampled"); n != 18 || strings.Contains(got.endings(), "died") {
		t.Errorf("endings: %s", got.endings())
	}
}

// The follower's file is a short part of the time that the leader's covers, and the leader's anchors are thinned.
func TestShortDumpOfLongRun(t *testing.T) {
	tier.Slow(t)
	w, n1, n2, _ := three(t, 301*sec)
	w.lead(n1, 2, 20*ms, 300*sec, 4*ms, n2)
	r := open(t, write(t, "n1.rsc", encode(t, w.batches(n1)...)), write(t, "n2.rsc", encode(t, w.batches(n2)[1000:1005]...)))
	wantLinks(t, w.verify(r))
	if n := len(r.lives[0].peers[r.lives[1].server].sent.single.anchors); n > r.anchorsMax() {
		t.Errorf("%d anchors", n)
	}
}

func TestWithoutMessagesTheWallClockCounts(t *testing.T) {
	w, n1, n2, _ := three(t, sec)
	w.lead(n1, 2, 20*ms, sec, 0, n2) // too short for a rhythm
	r := open(t, w.files()...)
	if got := w.verify(r); len(got.linked) > 0 || serverOf(r, n2).ClockOf != "" || !r.Start().Equal(w.procs[2].wall(7*ms)) {
		t.Errorf("%d links, starts at %v: %+v", len(got.linked), r.Start(), r.Servers())
	}
}

// In an election, two followers exchange a single request, and it is slow in one direction.
func TestSlowRequestDoesNotSpoilClocks(t *testing.T) {
	w, n1, n2, n3 := three(t, 10*sec)
	w.lead(n1, 2, 20*ms, 10*sec, 20*ms, n2, n3)
	w.there = 6 * ms
	w.elect(n3, 2, 5*sec, n2)
	r := open(t, w.files()...)
	wantLinks(t, w.verify(r))
	wantClock(t, r, n2, n1, 200*us, 10)
}

// TestRandomHistories has five servers with random clocks. Between terms, some restart, and some are cut off.
func TestRandomHistories(t *testing.T) {
	tier.Slow(t)
	for seed := range uint64(tier.Size(6)) {
		const terms, length = 6, 6 * sec
		w := newWorld(t, seed, "n1", "n2", "n3", "n4", "n5")
		w.jitter = 20 * us << (seed % 6)
		var up []*proc
		for i := range w.members {
			p := w.start(i, 0, terms*length)
			p.ahead, p.drift = time.Duration(w.rand.NormFloat64()*float64(time.Hour)), 160*w.rand.Float64()-80
			up = append(up, p)
		}
		for term := range uint64(terms) {
			begin := time.Duration(term) * length
			if i := w.rand.IntN(len(up)); term > 0 {
				up[i].dead = begin
				up[i] = w.restart(up[i], begin+sec/2, terms*length)
			}
			w.rand.Shuffle(len(up), func(i, j int) { up[i], up[j] = up[j], up[i] })
			followers := up[1 : 3+w.rand.IntN(3)]
			w.elect(up[0], term+2, begin+sec, followers...)
			w.lead(up[0], term+2, begin+sec+50*ms, begin+length-300*ms, time.Duration(w.rand.IntN(2))*50*ms, followers...)
		}
		wantLinks(t, w.verify(open(t, w.files()...)))
	}
}
