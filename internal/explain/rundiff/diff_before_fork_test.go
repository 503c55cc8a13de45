package rundiff

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

func TestDiffKnowsAFaultFromBeforeTheFork(t *testing.T) {
	for fault, want := range map[string]string{
		"crash n3": "the crash of n3",
		"disk n3 nosync; advance 300ms; crash n3 power": "the power cut of n3",
		"stop n3":                        "the shutdown of n3",
		"crash append n3 before count=1": "the crash of n3",
	} {
		t.Run(fault, func(t *testing.T) {
			tier.Slow(t)
			const load = "cluster leader=n1\nrun until leader; client rate=10 set=1; advance 1s; "
			x := forked(t, load+"crash n2 for=100ms; advance 1s; "+fault+"; advance 1s", "hold append n2; advance 900ms", "advance 900ms")
			text := flatText(x.diff(t))
			if !strings.Contains(text, "after "+want+` and "hold append n2"`) {
				t.Errorf("want %q and the hold:\n%s", want, text)
			}
		})
	}
}

func TestAveragesFollowTheNumberOfSuccesses(t *testing.T) {
	tier.Slow(t)
	const votes = " leader=n1\nrun until leader; client rate=20 set=1 retry=on; advance 1s; delay meta all by=400ms; crash n1; advance 8s"
	d := of(run(t, "cluster"+votes), run(t, "cluster rpc-timeout=2s HeartbeatTimeout=2s ElectionTimeout=3s"+votes+"; advance 4s"))
	broken, cured := d.figures[0].OK, d.figures[1].OK
	all := func(i int) int { return d.figures[i].Outcome.Writes.All() }
	want := fmt.Sprintf("%d of %d writes succeeded in a.rsc, and %d of %d writes in b.rsc. In b.rsc, a successful write takes", broken, all(0), cured, all(1))
	if text := flatText(d); cured < 2*broken || all(0) == broken || !strings.Contains(text, want) {
		t.Errorf("want %q:\n%s", want, text)
	}
}

func TestSuccessesAreOutOfAllWrites(t *testing.T) {
	tier.Slow(t)
	const (
		writes = "cluster leader=n1\nrun until leader; set a 1 wait; "
		young  = "set b 2; set c 3; advance 100ms" // they are not overdue
	)
	d := of(run(t, writes+"hold append n1; "+young), run(t, writes+young))
	if text, want := flatText(d), "1 of 3 writes succeeded in a.rsc, and 3 of 3 writes in b.rsc."; !strings.Contains(text, want) {
		t.Errorf("want %q:\n%s", want, text)
	}
}
