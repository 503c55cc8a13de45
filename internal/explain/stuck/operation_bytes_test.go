package stuck_test

import (
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/inspect"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// sized begins a run in which n1 leads. Few heartbeats and commit updates keep its minutes cheap.
func sized(options string) string {
	return "cluster leader=n1 CommitTimeout=400ms " + options + "\nrun until leader; advance 1s\n"
}

const (
	largeSnapshots = "bandwidth=1Gbit disk-rate=500MB/s snapshot-size=2GB TrailingLogs=2 "
	n3Late         = "crash n3; write n1 set a 1 x10 wait; snapshot n1 wait; advance 1s; restart n3; "
	outrunning     = largeSnapshots + "SnapshotThreshold=5 SnapshotInterval=2s"
)

// moments yields a view for every quarter of a second of a run.
func moments(end replay.View) func(func(replay.View) bool) {
	return func(yield func(replay.View) bool) {
		for at := sm.Time(0); at < end.Now() && yield(end.Timeline().AtTime(at).Later(at)); at += 250e6 {
		}
	}
}

func TestMovingBytesAreProgress(t *testing.T) {
	tier.Slow(t)
	for name, text := range map[string]string{
		"snapshot":           sized(largeSnapshots) + n3Late + "advance 35s",
		"commit needs it":    sized(largeSnapshots) + n3Late + "crash n2; write n1 set b 1; advance 35s",
		"large batch":        sized("bandwidth=100Mbit rpc-timeout=30s") + "write n1 set a 1 size=15MB x20; advance 30s",
		"large append":       sized("disk-rate=50MB/s rpc-timeout=30s") + "write n1 set a 1 size=15MB x20; advance 15s",
		"slow disks":         sized("disk-rate=10MB/s rpc-timeout=20s") + "write n1 set a 1 size=350MB; advance 75s",
		"restores at starts": sized("disk-rate=100MB/s snapshot-size=2GB") + "write n1 set a 1 wait; snapshot n1 wait; crash n3; crash n1; restart n1; advance 30s",
		"link that slows":    sized(largeSnapshots) + n3Late + "advance 8s; bandwidth n1 > n3 400Mbit; advance 45s",
	} {
		t.Run(name, func(t *testing.T) {
			last := end(t, text)
			if n := last.CountBroken(""); n > 0 {
				t.Errorf("%d violations", n)
			}
			if n1 := last.Node("n1"); n1.Commit != n1.Last && n1.Role == catalog.Leader || last.NewestLeader() == "" {
				t.Errorf("the run has not recovered: %+v", n1)
			}
			for v := range moments(last) {
				if all := stuck.At(v); len(all) > 0 && all[0].Kind != stuck.Elections && !strings.Contains(all[0].Line, "started again") {
					t.Fatalf("at %v: %s", v.Now(), all[0].Line)
				}
			}
		})
	}
}

func TestRatesHideNoViolation(t *testing.T) {
	v := end(t, sized("bandwidth=100Mbit disk-rate=10MB/s")+"hold append n1; write n1 set a 1 size=15MB; advance 15s; expect violation write-commits")
	expect(t, stuck.At(v), "writes: 1 write has had no response for 15 s, and waits for n1's write of entry 3, held by rule 1")
}

func TestOversizedBatch(t *testing.T) {
	tier.Slow(t)
	const why = "a batch that can never meet its deadline: 4 entries with 6 MB take 4.8 s at 10Mbit, but rpc-timeout is 2 s"
	burst := "write n1 set a 1 size=1.5MB x9; advance 25s"
	v := end(t, sized("bandwidth=10Mbit rpc-timeout=2s MaxAppendEntries=4")+burst)
	expect(t, stuck.At(v)[:2], "writes: # writes have had no response for up to 25 s, and wait for "+why+
		"\nfollower: n# is # entries behind, and has made no progress for # s: its next request can never meet its deadline")
	if h := narrate.HeadlineOf(v, v.Newest(catalog.Exec, "").Machine); !strings.Contains(h.Text, "6 MB take 4.8 s at 10Mbit") {
		t.Errorf("the headline of a write is %q", h.Text)
	}
	for _, r := range v.Requests("n1", "n2") {
		p, _ := v.PendingOf(r)
		if _, late := v.Late(r); late || p.Known() {
			t.Errorf("%s is said to arrive", r.Name())
		}
	}
	one := end(t, sized("rpc-timeout=2s MaxAppendEntries=4")+"bandwidth n1 > n3 10Mbit; "+burst)
	expect(t, stuck.At(one), "follower: n3 is # entries behind, and has made no progress for # s: it waits for "+why)
	if n := v.CountBroken("") + one.CountBroken(""); n > 0 {
		t.Errorf("%d violations", n)
	}
	expect(t, stuck.At(end(t, sized("bandwidth=10Mbit rpc-timeout=2s")+"write n1 set a 1 size=6MB; advance 9s; bandwidth n1 | n2 n3 none; advance 3s")), "")
}

func TestSnapshotsThatDoNotArrive(t *testing.T) {
	expect(t, stuck.At(end(t, sized("bandwidth=1Mbit snapshot-size=1MiB TrailingLogs=2")+n3Late+"advance 16s")),
		"install: n1 has sent n3 a snapshot at least # times: 1 MB take 8.4 s at 1Mbit, but its deadline is 2 s (one rpc-timeout for each 256 KiB). n3 is # entries behind")
	dropped := end(t, sized(largeSnapshots)+n3Late+"drop install-rpc n1>n3; advance 15s")
	expect(t, stuck.At(dropped), "follower: n3 is # entries behind, …: n1 has had no response to the snapshot for # s (dropped by rule 1)")
}

func TestLoopOfLargeSnapshots(t *testing.T) {
	tier.Slow(t)
	last := end(t, sized(outrunning)+"client rate=1 set=1; "+n3Late+"advance 125s")
	const want = "install: n3 has installed # snapshot…: an install takes # s (2 GB: 16 s at 1Gbit, # s on disks). …"
	began := false
	for v := range moments(last) {
		all := slices.DeleteFunc(stuck.At(v), func(x stuck.Item) bool { return x.Kind != stuck.Install })
		if began = began || len(all) > 0; began {
			if expect(t, all, want); t.Failed() {
				t.Fatal("at", v.Now())
			}
		}
	}
	expect(t, stuck.At(last), want)
	windows := windowtest.Roll(t, last.Timeline(), 300, func(window.Part) error { return nil })
	expect(t, stuck.At(windows.Newest().View().Later(last.Now())), "install: "+stuck.At(last)[0].Line)

	twice := end(t, sized(outrunning)+"client rate=1 set=1 for=15s; "+n3Late+"advance 70s")
	if n := twice.CountOn(catalog.Install, "n3", catalog.Done); n != 2 {
		t.Fatalf("n3 has installed %d snapshots, want 2", n)
	}
	for v := range moments(twice) {
		if worst, ok := stuck.On(v, "n3"); ok && worst.Kind == stuck.Install {
			t.Fatalf("at %v: %s", v.Now(), worst.Line)
		}
	}
}

// The pipeline has room for the next batch, but its sender is still writing the last one.
func TestFullBatchesWaitForTheBandwidth(t *testing.T) {
	tier.Slow(t)
	v := end(t, sized("bandwidth=100Mbit rpc-timeout=10s MaxAppendEntries=4")+"client concurrency=12 set=1 size=15MB for=20s; advance 40s")
	for _, write := range v.ByKind(catalog.Exec) {
		for _, c := range latency.CulpritsOf(v, write, latency.Path(v, write)).Causes {
			if c.Resource != latency.OnBandwidth {
				t.Errorf("%s is blamed on %s", write.Name(), c.Resource)
			}
		}
	}
}

func contains(t *testing.T, got string, want ...string) {
	t.Helper()
	for _, w := range want {
		if !strings.Contains(got, w) {
			t.Errorf("%q lacks %q", got, w)
		}
	}
}

func TestViewsShowBytes(t *testing.T) {
	tier.Slow(t)
	describe := func(v replay.View, m replay.MachineView) string {
		var b strings.Builder
		for _, line := range inspect.Machine(v, m) {
			for _, f := range line {
				b.WriteString(f.String() + "; ")
			}
		}
		return b.String() + narrate.LabelOf(v, m.Machine).Detail
	}
	v := end(t, sized("bandwidth=100Mbit disk-rate=200MB/s rpc-timeout=10s")+"write n1 set a 1 size=15MB wait")
	var reasons []string
	for _, s := range latency.Path(v, v.Newest(catalog.Exec, "").Machine) {
		reasons = append(reasons, s.Cause.Resource.String()+": "+s.Sentence())
	}
	contains(t, strings.Join(reasons, "\n"), "disk rate: spent 75.0 ms on n1's disk (15 MB at 200MB/s)", "bandwidth: spent 1.20 s on the wire to n", "(15 MB at 100Mbit)\nnetwork: spent ")
	contains(t, describe(v, v.Newest(catalog.Append, "n1")), "size 15 MB, modeled", "15 MB at 200MB/s")

	v = end(t, sized("bandwidth=100Mbit rpc-timeout=10s")+"write n1 set a 1 size=15MB; advance 200ms; write n1 set a 2 size=15MB; "+
		"advance 2s; bandwidth n1 > n2 n3 10Mbit; advance 5s")
	write := v.Newest(catalog.Exec, "")
	_, took := write.Motion()
	if most := latency.MainCause(latency.Path(v, write.Machine)); most.Cause.Resource != latency.OnBandwidth || most.Took < took/100*99 {
		t.Errorf("behind another write, on a link that slows down, %v of %v are %s", most.Took, took, most.Name)
	}

	v = end(t, sized("bandwidth=1Gbit snapshot-size=10GB TrailingLogs=2")+n3Late+"advance 35s")
	contains(t, describe(v, v.Newest(catalog.InstallRPC, "n1")), "arrived 4 GB of 10 GB", "4 GB of 10 GB at 1Gbit")
	contains(t, narrate.HeadlineOf(v, nil).Text, "n3 is receiving n1's snapshot: 4 GB of 10 GB at 1Gbit")
}
