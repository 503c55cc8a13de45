package tui

import (
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/tui/internal/prompt"
)

func TestPurposeOfARun(t *testing.T) {
	for _, one := range []struct {
		name string
		is   playbackSituation
		want playbackPurpose
	}{
		{"an idle cluster", playbackSituation{}, forSteps},
		{"an open write", playbackSituation{isOpened: true, goesOn: true}, forSteps},
		{"a finished write", playbackSituation{isOpened: true}, forSteps},
		{"a breakpoint's hit", playbackSituation{goesOn: true}, forSteps},
		{"R", playbackSituation{replays: true, goesOn: true}, forSteps},
		{"the live view", playbackSituation{hasLoad: true}, forLoad},
		{"an open write under load", playbackSituation{hasLoad: true, isOpened: true, goesOn: true}, forSteps},
		{"a finished write under load", playbackSituation{hasLoad: true, isOpened: true}, forLoad},
		{"a breakpoint's hit under load", playbackSituation{hasLoad: true, goesOn: true}, forLoad},
		{"R on a row of the live view", playbackSituation{hasLoad: true, replays: true, goesOn: true}, forSteps},
	} {
		if got := one.is.purpose(); got != one.want {
			t.Errorf("%s: got %d, want %d", one.name, got, one.want)
		}
	}
}

func TestEachPurposeKeepsItsSpeed(t *testing.T) {
	p := playback{speedSettings: firstSpeeds()}
	has := func(steps, load prompt.Pace) {
		t.Helper()
		for of, want := range map[playbackPurpose]prompt.Pace{forSteps: steps, forLoad: load} {
			other := p.speedSettings
			other.switchPurpose(of)
			if other.speed != want {
				t.Errorf("purpose %d: got %+v, want %+v", of, other.speed, want)
			}
		}
	}
	has(firstSpeed, realTime)

	p.switchPurpose(forLoad)
	p.change(1)
	has(firstSpeed, prompt.Pace{Factor: 2})

	p.switchPurpose(forSteps)
	p.change(-1)
	has(prompt.Pace{PerSecond: 1}, prompt.Pace{Factor: 2})

	p.set(fullSpeed)
	has(fullSpeed, fullSpeed)
}

func TestLoadContinuesInRealTimeAfterAHit(t *testing.T) {
	tier.Slow(t)
	for _, line := range []string{"break kind:append state:writing", "watch n1 commit"} {
		c := underLoad(t, 80, 24)
		c.command(line)
		c.keys("space").until(func() bool { return !c.running() && !c.busy() })
		c.command("disable 1")
		c.keys("space").shows("running 1x")
	}
}

func TestSlowRunEndsWithItsWrite(t *testing.T) {
	c := underLoad(t, 80, 24)
	write := c.keys("w", "enter").subject().Machine
	c.keys("space").shows("running 4/s")

	c.until(func() bool { return c.m.playback.purpose == forLoad || c.at().Now()-write.Born() > 1e9 })
	c.shows("running 1x")
	if c.at().Of(write).Open() {
		t.Error("the run has sped up before the write's end")
	}
}

func TestHitKeepsThePaceOfAnOpenWrite(t *testing.T) {
	c := underLoad(t, 80, 24).keys("w", "enter")
	c.command("break kind:entry state:stored")
	c.keys("space").until(func() bool { return !c.running() && !c.busy() })
	c.command("disable 1")
	c.keys("space").shows("running 4/s")
}
