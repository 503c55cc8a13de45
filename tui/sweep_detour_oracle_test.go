package tui

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// This file judges the end of a path in TestDetours.

// excuse is a reason why the goal is not reached.
type excuse struct {
	name  string
	holds func(*follower) bool // it is true, and the screen shows it
	cure  func(*follower)      // after it, the goal must be reached. nil: the user has given up the goal
}

var (
	pastHeader  = regexp.MustCompile(`^.* (PAST|playing) `)
	faultAdvice = regexp.MustCompile(`To end them, type:((\s+(heal|n\d|[|;]))+)`)
)

var excuses = []excuse{
	{name: "undone", holds: func(f *follower) bool { return f.undid }},
	{
		name: "refused as a second one",
		holds: func(f *follower) bool {
			return f.asks() && f.hasRun("cut ") && f.sees(`(?i)another truncation is in progress`)
		},
		cure: func(f *follower) { f.tap("esc") },
	},
	{
		name:  "named fault",
		holds: func(f *follower) bool { return faultAdvice.MatchString(f.seen()) },
		cure: func(f *follower) {
			advice := faultAdvice.FindStringSubmatch(f.seen())[1]
			f.command(strings.Join(strings.Fields(advice), " "))
		},
	},
	{
		name:  "in the past",
		holds: func(f *follower) bool { return !f.position().atEnd && pastHeader.MatchString(f.seen()) },
		cure:  func(f *follower) { f.tap("end") },
	},
	{
		name:  "held",
		holds: func(f *follower) bool { return len(f.at().Held()) > 0 && f.sees(`held`) },
		cure:  func(f *follower) { f.command("release all") },
	},
	{
		name: "paused",
		holds: func(f *follower) bool {
			return f.at().RunningClients() > 0 && !f.running() && f.sees(`paused`)
		},
		cure: func(f *follower) { f.tap("space") },
	},
	{
		name: "other selection",
		holds: func(f *follower) bool {
			isElsewhere := f.selected().Machine != f.write().Machine || f.focus() != regionSubject || !f.subject().Known()
			return f.write().Known() && isElsewhere && f.sees(`(?m)^ ?›`)
		},
		cure: func(f *follower) {
			f.enter(viewTree, regionSubject)
			f.command("root " + f.write().Name())
		},
	},
	{
		name:  "unfinished",
		holds: func(f *follower) bool { return f.hasRun("cut ") && f.sees(`◆ losing `) },
		cure:  func(*follower) {},
	},
}

// These excuses only fit some goals.
var (
	otherChoice = excuse{name: "other choice", holds: func(f *follower) bool {
		return f.seesChosenTruncation()
	}}

	healed = excuse{name: "healed", holds: func(f *follower) bool {
		isUsersHeal := f.detour.key == "x" && f.hasRun("heal ")
		return isUsersHeal && len(f.at().ByKind(catalog.Truncate)) == 0 && f.sees(`survived, and is committed: you healed the partition`)
	}}

	otherPane = excuse{
		name: "other pane",
		holds: func(f *follower) bool {
			// A count of failed writes opens their list, and a fault that removes the leader opens the voters.
			hasOpened := f.subject().Known() || f.sees(`client was told|Adding up the writes|voter +log ends`)
			return hasOpened && f.sees(`backspace live|1 live view`) || f.focus() == regionExplain && f.sees(`i close`)
		},
		cure: func(f *follower) {
			if f.sees(`backspace live`) {
				f.tap("backspace")
			} else if f.sees(`1 live view`) {
				f.tap("1")
			}
			f.enter(viewTree, regionSubject)
		},
	}

	wentUp = excuse{
		name:  "went up",
		holds: func(f *follower) bool { return f.detour.key == "esc" && f.saw(`h l other lists`) },
		cure:  func(f *follower) { f.command("root " + f.write().Name()) },
	}

	wentHome = excuse{
		name:  "went home",
		holds: func(f *follower) bool { return f.detour.key == "space" && f.seesLoad() },
		cure:  func(*follower) {},
	}

	ownFault = excuse{name: "own fault", holds: func(f *follower) bool {
		hasFailed := f.outcome().Answered && f.outcome().Told != "ok"
		return hasFailed && len(f.at().CutCommands()) > 0 && f.sees(`error: `) && f.sees(`◆ cut off|is lost`)
	}}

	// A fault in the past begins a branch, whose present is before the answer.
	branched = excuse{
		name: "branched",
		holds: func(f *follower) bool {
			return f.detour.key == "x" && !f.outcome().Answered && f.sees(`branch 2 of 2`) && f.sees(`client +no response yet`)
		},
		cure: func(*follower) {},
	}

	tooEarly = excuse{
		name:  "too early",
		holds: func(f *follower) bool { return f.outcome().Entry == nil && f.sees(`client +no response yet`) },
		cure:  func(f *follower) { f.follow("s…disk") },
	}

	released = excuse{name: "released", holds: func(f *follower) bool {
		return f.hasRun("release ") && len(f.at().Held()) == 0 && f.saw("write of entry 3 continues")
	}}

	heldNothing = excuse{name: "nothing to hold", holds: func(f *follower) bool {
		return !f.hasRun("hold ") && f.saw("there is nothing to hold")
	}}

	discarded = excuse{name: "discarded", holds: func(f *follower) bool {
		return f.quit && f.detour.key == "d" && f.saw("d discard and quit")
	}}
)

// saw reports whether any screen has matched a pattern.
func (f *follower) saw(pattern string) bool {
	return slices.ContainsFunc(f.screens, regexp.MustCompile(pattern).MatchString)
}

// hasRun reports whether the events have an action that begins with some words.
func (f *follower) hasRun(words string) bool {
	return slices.ContainsFunc(f.actions(), func(action string) bool { return strings.HasPrefix(action, words) })
}

var errMissed = errors.New("the goal is not reached, and the screen does not show why")

// judge returns the excuses that a user has needed at the end of a path. Each counts only once.
func (f *follower) judge(p keyPath) (needed []string, err error) {
	first := f.seen()
	all := slices.Concat(p.excuses, excuses)
	for f.lie == nil && !p.goal(f) {
		i := slices.IndexFunc(all, func(e excuse) bool { return !slices.Contains(needed, e.name) && e.holds(f) })
		if i < 0 {
			return needed, fmt.Errorf("%w. The path ended with\n%s", errMissed, first)
		}

		e := all[i]
		needed = append(needed, e.name)
		if e.cure == nil {
			break
		}
		e.cure(f)
		f.read()
		if !p.goal(f) {
			f.follow(p.again)
		}
	}
	return needed, f.lie
}

// claims are what a screen can say about the write "set x N", which is call number N.
var claims = []struct {
	words *regexp.Regexp
	holds func(replay.Outcome) bool
}{
	{regexp.MustCompile(`set x (\d+) (is|are) lost`), replay.Outcome.IsGone},
	{regexp.MustCompile(`set x (\d+) survived`), func(o replay.Outcome) bool { return facts.IsCommitted(o.Fate) }},
	{regexp.MustCompile(`losing set x (\d+)`), func(o replay.Outcome) bool { return !facts.IsCommitted(o.Fate) }},
	{regexp.MustCompile(`set x (\d+) .*client +ok`), func(o replay.Outcome) bool { return o.Told == "ok" }},
	{regexp.MustCompile(`set x (\d+) .*client +no response`), func(o replay.Outcome) bool { return !o.Answered }},
}

// falseClaim returns what a screen says although the events up to its moment contradict it, or nil.
func (c *cockpit) falseClaim(screen string) error {
	v := c.at()
	if v.Events() < c.run().Events() && !c.busy() && !pastHeader.MatchString(screen) {
		return fmt.Errorf("this is the past:\n%s", screen)
	}

	for _, claim := range claims {
		for _, found := range claim.words.FindAllStringSubmatch(screen, -1) {
			n, _ := strconv.Atoi(found[1])
			if write := v.Exec(n); !write.Known() || !claim.holds(v.Outcome(write.Machine)) {
				return fmt.Errorf("%q is false:\n%s", found[0], screen)
			}
		}
	}
	return nil
}
