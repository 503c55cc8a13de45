package cluster

import (
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// takes checks how long a machine has taken. The usual delays come on top of what its bytes take.
func (w *testWorld) takes(m *replay.Machine, want time.Duration) {
	w.t.Helper()
	if got := time.Duration(m.Now().Since() - m.Born()); m.Now().Open() || got < want || got > want+50*time.Millisecond {
		w.t.Errorf("%s is %s after %s, expected it to end after %s", m.Name(), m.Now().StateName(), got, want)
	}
}

func TestEntryKeepsItsSize(t *testing.T) {
	inWorld(t, "cluster leader=n1 bandwidth=100Mbit disk-rate=100MB/s rpc-timeout=10s", func(w *testWorld) {
		w.do("run until leader", "crash n3", "write n1 set a 1 size=10MB wait")
		w.takes(w.call(1), (100+800+100)*time.Millisecond) // the leader's disk, the link, the follower's disk
		w.do("crash n1", "crash n2", "restart n2", "restart n3", "run until last n3 >= 4 timeout=1m")
		entry := w.Timeline().View().Entry("n3", 2, 3)
		if got := entry.Number(catalog.AttrBytes); got != 10e6 || got-entry.Number(catalog.AttrModeled) != uint64(len(`set "a" "1"`)) || entry.Number(catalog.AttrExec) != 1 {
			t.Errorf("after a restart and a resend, the entry has %d bytes, %d of them modeled", got, entry.Number(catalog.AttrModeled))
		}
	})
}

// The lease is far shorter than the request takes, so heartbeats must get past it.
func TestBandwidthOfOneDirection(t *testing.T) {
	inWorld(t, "cluster nodes=2 leader=n1 rpc-timeout=1m", func(w *testWorld) {
		w.do("run until leader", "bandwidth n2>n1 1Mbit", "write n1 set a 1 size=1MB wait")
		w.takes(w.call(1), 0)
		w.do("bandwidth n1>n2 1Mbit for=4s", "write n1 set a 2 size=1MB wait")
		w.takes(w.call(2), 4*time.Second) // the rest has no limit
		w.do("bandwidth n1|n2 1Mbit", "write n1 set a 3 size=1MB", "advance 4s", "bandwidth n1>n2 2Mbit", "finish exec@3")
		if got := time.Duration(w.call(3).Now().Since() - w.call(3).Born()); got < 6*time.Second || got > 6200*time.Millisecond {
			t.Errorf("half at 1 Mbit and half at 2 Mbit took %s", got)
		}
		w.expect("leader n1", "term n1 = 2")
	})
}

// A call has one deadline. A pipeline has one for the write, and then another one for the response.
func TestDeadlinesOfLargeRequests(t *testing.T) {
	for _, test := range []struct {
		options, size string
		commits       bool
	}{
		{"inflight=1", "12MB", true}, {"inflight=1", "13MB", false}, {"inflight=2", "13MB", true}, {"inflight=2", "15MB", false},
	} {
		inWorld(t, "cluster leader=n1 bandwidth=100Mbit rpc-timeout=1s "+test.options, func(w *testWorld) {
			w.do("run until leader", "write n1 set a 1 wait", "advance 100ms", "write n1 set a 2 size="+test.size, "advance 10s")
			if w.call(2).Now().Open() == test.commits {
				t.Errorf("%+v: the write is %s", test, w.call(2).Now().StateName())
			}
			w.expect("leader n1")
		})
	}
}

// needsSnapshot restarts n3, which then needs a snapshot of 10 GB over a link that carries it in 80 s.
func needsSnapshot(t *testing.T, f func(w *testWorld)) {
	inWorld(t, "cluster leader=n1 bandwidth=1Gbit snapshot-size=10GB TrailingLogs=1 SnapshotInterval=1h", func(w *testWorld) {
		w.do("run until leader", "crash n3", "write n1 set a 1 x5 wait", "snapshot n1 wait", "restart n3", "run until kind:install", "advance 41s")
		f(w)
	})
}

func TestLargeSnapshotStreams(t *testing.T) {
	needsSnapshot(t, func(w *testWorld) {
		request := w.last(catalog.InstallRPC, "n1")
		if got := request.Now(); got.Number(catalog.AttrArrived) != 5e9 || got.Number(catalog.AttrSize) != 10e9 {
			t.Errorf("%d of %d bytes have arrived", got.Number(catalog.AttrArrived), got.Number(catalog.AttrSize))
		}
		w.do("cut n1|n3 for=500ms", "finish install-rpc@last")
		w.takes(request, 80500*time.Millisecond)
		w.expect("count install n3 DONE = 1", "term n3 = 2")
	})
}

func TestLargeSnapshotEndsWithItsNodes(t *testing.T) {
	tier.Slow(t)
	needsSnapshot(t, func(w *testWorld) {
		request := w.last(catalog.InstallRPC, "n1")
		w.do("crash n3", "run until install-rpc@last FAILED timeout=10ms")
		if reason, _, _ := request.Now().Failure(); !strings.Contains(reason, "n3 went down") {
			t.Errorf("the request is %s, with %q", request.Now().StateName(), reason)
		}
		w.do("restart n3", "run until states equal timeout=2m")
	})
	needsSnapshot(t, func(w *testWorld) {
		install := w.last(catalog.Install, "n3")
		w.do("crash n1", "run until install@last FAILED timeout=10ms")
		if reason, _, _ := install.Now().Failure(); reason != "short read" {
			t.Errorf("the install is %s, with %q", install.Now().StateName(), reason)
		}
		w.do("run until leader n2")
	})
}

func TestWaitsThatNeedTooLong(t *testing.T) {
	tier.Slow(t)
	const slowDisk, slowLink = "disk-rate=10KB/s snapshot-size=10TB", "bandwidth=100Kbit snapshot-size=10TB"
	for _, c := range []struct {
		options, before, wait string
		endless               bool
	}{
		{slowDisk, "", "snapshot n1 wait", true},
		{slowDisk, "snapshot n1", "finish snapshot@last", true},
		{slowDisk, "", "write n1 set b 1 size=2GB wait", true},
		{slowDisk, "", "write n1 set b 1 size=2GB timeout=1s wait", true},
		{slowDisk, "", "write n1 set b 1 x20 size=100MB wait", true},
		{slowLink, "write n1 set b 1 size=2GB", "finish exec@last", true},
		{slowLink, "snapshot n1 wait", "restore from=n1 wait", true},
		{slowLink, "crash n3 ; write n1 set b 1 x5 wait ; snapshot n1 wait ; restart n3 ; run until kind:install", "finish install-rpc@last", true},
		{slowLink, "crash n3 ; write n1 set b 1 x5 wait ; snapshot n1 wait ; restart n3 ; run until kind:install", "finish install@last", true},
		{slowLink, "write n1 set b 1 size=2GB ; advance 1s", "write n1 set c 1 wait", true},
		{slowLink, "write n1 set b 1 size=2GB ; advance 1s", "demote n3 wait", true},
		{slowLink, "delay apply n1 by=5s for=2s ; write n1 set b 1 ; advance 1s ; write n1 set c 1 size=2GB ; advance 1s", "read n1 get a wait", true},
		{slowLink, "write n1 set b 1 size=700MB ; advance 1s", "write n1 set c 1 size=700MB wait", true},
		{slowDisk, "write n1 set b 1 size=2GB ; advance 1s ; write n1 set c 1", "finish exec@last", true},
		{slowDisk + " snapshot-disk=shared", "snapshot n1 ; advance 1s", "write n1 set c 1 wait", true},
		{slowLink, "bandwidth n2>n3 1Mbit for=40s", "write n1 set b 1 size=2GB wait", true},

		{slowDisk, "snapshot n1", "write n1 set b 1 size=200KB wait", false},
		{slowDisk, "", "write n2 set b 1 size=2GB wait", false},
		{slowLink, "", "snapshot n1 wait", false},
		{slowLink, "write n1 set b 1 size=2GB ; advance 1s", "read n1 get a wait", false},
		{slowDisk, "write n1 set b 1 size=2GB ; advance 1s", "write n1 set c 1 timeout=40s wait", false},
		{slowLink, "write n1 set b 1 size=500KB ; advance 1s ; write n1 set c 1 size=2GB", "finish exec@2", false},
		{slowLink, "bandwidth n1>n2 400Mbit", "write n1 set b 1 size=2GB wait", false},
		{"", "bandwidth n1>n2 n3 100Kbit for=40s", "write n1 set b 1 size=2GB wait", false},
	} {
		t.Run(c.wait, func(t *testing.T) {
			inWorld(t, "cluster leader=n1 rpc-timeout=1m TrailingLogs=1 "+c.options, func(w *testWorld) {
				w.do("run until leader", "write n1 set a 1 wait", c.before)
				w.opt.Poll = func() error { // a failing test must not run for a day
					if time.Duration(w.Now()) > 2*time.Minute {
						return ErrInterrupted
					}
					return nil
				}
				if c.endless {
					w.fails(ErrTimeout, c.wait, "the sizes need at least", "at most 24h")
				} else {
					w.do(c.wait)
				}
				if limit := w.answerMax(); limit != 24*time.Hour {
					t.Errorf("the limit is %s", limit)
				}
			})
		})
	}
}

func TestWaitWarnsIfItMayEndSooner(t *testing.T) {
	tier.Slow(t)
	for _, before := range []string{"delay disk n2 by=1ms", "cut n2|n3 for=1h", "break kind:truncate"} {
		inWorld(t, "cluster leader=n1 disk-rate=1MB/s snapshot-size=10TB", func(w *testWorld) {
			w.do("run until leader", "write n1 set a 1 wait", before)
			var warned []time.Duration
			w.opt.Poll = func() error {
				now := time.Duration(w.Now())
				if strings.Contains(w.TakeWarning(), "the sizes need at least") {
					warned = append(warned, now)
				}
				if now > 70*time.Second {
					return ErrInterrupted
				}
				return nil
			}
			w.fails(ErrInterrupted, "snapshot n1 wait")
			if len(warned) != 1 || warned[0] > 35*time.Second {
				t.Errorf("after %s, it warned at %v, expected once and early", before, warned)
			}
		})
	}
}

// A single node with slow timers has almost nothing to do in a day.
func TestWaitEndsAfterADay(t *testing.T) {
	tier.Slow(t)
	const timers = "HeartbeatTimeout=10m ElectionTimeout=10m LeaderLeaseTimeout=10m SnapshotInterval=24h"
	inWorld(t, "cluster nodes=1 disk-rate=1MB/s snapshot-size=10TB "+timers, func(w *testWorld) {
		w.do("run until leader timeout=1h", "hold disk n1")
		began := w.Now()
		w.opt.Poll = func() error { // it lets virtual time pass in larger steps than the world's own
			<-time.After(30 * time.Second)
			return nil
		}
		w.fails(ErrTimeout, "write n1 set a 1 wait", "after 24h")
		if took := time.Duration(w.Now() - began); took.Truncate(time.Minute) != 24*time.Hour {
			t.Errorf("it waited for %s", took)
		}
	})
}
