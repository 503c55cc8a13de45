package tui

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// No key has two meanings in the same place.
func TestNoKeyTwice(t *testing.T) {
	if twice := boundTwice(timeKeys.doc(), actKeys.doc(), lookKeys.doc(), rareKeys.doc(), pane.Motion); twice != "" {
		t.Error(twice)
	}
	for _, m := range keyMaps() {
		if twice := boundTwice(m); twice != "" {
			t.Error(twice)
		}
	}
	for name, c := range dialogCockpits(t, sevenSource(t)) {
		if twice := boundTwice(*c.dialog().Keys()); twice != "" && name != "prompt" {
			t.Errorf("%s: %s", name, twice)
		}
	}
}

// boundTwice returns the first key that is bound twice, or "". If two active maps share a key,
// the first one wins.
func boundTwice(maps ...keys.Map) (twice string) {
	seen := map[string]string{}
	for _, m := range maps {
		for _, b := range m.Bindings {
			for _, k := range b.Keys {
				if other, ok := seen[k]; ok {
					return fmt.Sprintf("%s: %s and %s %s", k, other, m.Name, b.Verb)
				}
				seen[k] = fmt.Sprintf("%s %s", m.Name, b.Verb)
			}
		}
	}
	return ""
}

// paneAt is the position of a pane. The view matters only for the subject.
type paneAt struct {
	region screenRegion
	view   viewNumber
}

// allPanes returns all panes that the cursor can enter.
func allPanes() map[paneAt]pane.Pane {
	all, out := newPanes(), map[paneAt]pane.Pane{}
	out[paneAt{regionSubject, viewTree}] = all.tree
	for v := viewTree + 1; v < viewsEnd; v++ {
		out[paneAt{regionSubject, v}] = all.views[v]
	}
	out[paneAt{regionCluster, viewTree}] = all.regions[regionCluster]
	out[paneAt{regionWords, viewTree}] = all.regions[regionWords]
	return out
}

func TestKeysOfPanesAreListed(t *testing.T) {
	for at, p := range allPanes() {
		listed := slices.ContainsFunc(keyMaps(), func(m keys.Map) bool { return m.Name == p.Keys().Name })
		if len(p.Keys().Bindings) > 0 && !listed {
			t.Errorf("KeyMaps lacks the keys of the pane %v", at)
		}
	}
}

func TestPanesHideNoKeys(t *testing.T) {
	for at, p := range allPanes() {
		for _, b := range p.Keys().Bindings {
			for _, k := range b.Keys {
				if hidden := runKey(k); hidden != nil {
					t.Errorf("%s of the pane %v hides %q", k, at, hidden.help)
				}
				if v := pane.Motion.Verb(k); v != "" {
					t.Errorf("%s of the pane %v hides %q", k, at, v)
				}
			}
		}
	}
}

// Every key has a name that Bubble Tea uses.
func TestKeysHaveNames(t *testing.T) {
	maps := keyMaps()
	for _, c := range dialogCockpits(t, sevenSource(t)) {
		maps = append(maps, *c.dialog().Keys())
	}
	for i, m := range maps {
		for _, b := range m.Bindings {
			for _, k := range b.Keys {
				if got := pressOf(k).String(); got != k {
					t.Errorf("%s: %q of %q is pressed as %q", m.Name, k, b.Verb, got)
				}
			}
			if isListed := i < len(keyMaps()); isListed && b.Help == "" {
				t.Errorf("%s: %q has no help", m.Name, b.Verb)
			}
		}
	}
}

// does reports whether a key has an effect.
func does(c *cockpit, key string) bool {
	before := c.frame().Content
	paced := c.running()
	c.key(key)
	return c.quit || c.suspended || c.clip != "" || c.frame().Content != before || c.running() != paced
}

// dialogCockpits returns a cockpit for each dialog.
func dialogCockpits(t *testing.T, src Source) map[string]*cockpit {
	t.Helper()
	open := func(press ...string) *cockpit {
		return newCockpit(t, src, 100, 20, withTheme("dark")).keys(press...)
	}
	all := map[string]*cockpit{
		"prompt": open(":", "run until "), "menu": open("x"), "help": open("?"), "quit": open("s", "q"),
		"text": open(":", "print events", "enter"), "breaks": open(":", "break kind:append", "enter", ":", "break kind:vote", "enter", "B"),
	}
	for name, c := range all {
		if c.dialog() == nil {
			t.Fatalf("%s: no dialog is open:\n%s", name, c.screen())
		}
	}
	return all
}

// openings lists the keys that open each dialog and move to its middle.
var openings = map[string][][]string{
	"prompt": {
		{":", "run until ", "left", "left", "left"}, {":", "run until ", "up"}, {":", "run until ", "up", "up"}, {":", "run un", "ctrl+w"},
	},
	"menu": {{"x", "down", "down"}, {"x", "right"}},
	"help": {{"?", "tab", "pgdown"}},
	"quit": {{"s", "q"}},
	"text": {{":", "print events", "enter", "pgdown", "l"}},
	"breaks": {
		{":", "break kind:append", "enter", ":", "break kind:vote", "enter", "B", "j"}, {"B", "k", "k", "k", "j"},
	},
}

// Every key of every dialog has an effect.
func TestNoDeadDialogKey(t *testing.T) {
	tier.FullOnly(t)
	t.Chdir(t.TempDir()) // some keys save
	src := sevenSource(t)
	history := filepath.Join(t.TempDir(), "history")
	if err := os.WriteFile(history, []byte("run until idle\nrun until leader\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, c := range dialogCockpits(t, src) {
		for _, b := range c.dialog().Keys().Bindings {
			for _, k := range b.Keys {
				if k == "letter" || b.Verb == "scroll" { // these stand for several keys
					continue
				}
				if !slices.ContainsFunc(openings[name], func(press []string) bool {
					at := newCockpit(t, src, 100, 20, withTheme("dark"), withHistory(history))
					return doesInDialog(at.keys(press...), k)
				}) {
					t.Errorf("%s: %s (%s) does nothing", name, k, b.Verb)
				}
			}
		}
	}
}

// doesInDialog is does for a dialog, where perhaps only the cursor moves.
func doesInDialog(c *cockpit, key string) bool {
	before, open := c.frame(), c.dialog()
	if does(c, key) || c.dialog() != open {
		return true
	}
	after := c.frame()
	return before.Cursor != nil && after.Cursor != nil && *before.Cursor != *after.Cursor
}

// lines has a line for every command.
var lines = []string{
	"goto 1ms", "goto +1ms", "goto -1ms", "goto event 10", "goto home", "goto end", "run back until leader", "reverse-continue", "changed n1 term", "watch n1 commit", "find kind:append", "filter kind:append", "filter",
	"view logs", "view events", "view tree", "view messages", "view time", "labels names", "labels words", "root node#1", "select node#1", "zoom", "zoom 0s 1s", "zoom all", "why", "why is it slow", "why no leader", "why did n1 win", "why did it fail", "pace 4", "pace max",
	"theme auto", "theme light", "theme dark", "theme none", "draw %/a.svg", "report %/a.md", "save %/run.rsc", "help", "help run", "help KEYS", "again", "solution", "quit",
	"undo", "undo 2", "redo", "branches", "branch 1", "branch 1 drop", "diff", "with inflight=4", "share", "list", "bt node#1", "goroutines", "debug",
	"cluster nodes=3",
	"run until leader timeout=5s", "break kind:append", "run", "step", "step 2", "step exec@last", "finish exec@last", "advance 1ms", "print breaks",
	"disable 1", "enable 1", "delete 1", "delete all",
	"write leader set x 1", "read leader get x", "client rate=10 calls=1", "client stop",
	"demote n3", "promote n3", "remove n3", "add voter n3", "transfer n2", "elect n1",
	"snapshot n1", "restore from=n1", "cut n1 | n2 n3", "heal", "bandwidth n1>n2 1Gbit", "crash n1", "restart n1", "stop n1", "restart n1", "freeze n1", "thaw n1",
	"crash n2", "address n2 n2", "recover n2", "forge n2 empty", "start n2", "timeouts n2 x2", "reload TrailingLogs=5", "disk n2 full", "disk n2 heal", "crash n2", "disk-queue n2 append 1", "crash n2", "start n2",
	"hold append n1", "clear 1", "release append@last", "drop append-rpc n1>n2", "delay disk n1 by=1ms", "fail append n1 with=EIO", "reorder append-rpc n1>n2",
	"duplicate append-rpc n1>n2", "corrupt fsm n1 count=1", "clear all", "truncate plan", "expect leader n1", "note hello", "notes", "notes 1", "print nodes",
}

// In every mode, each command either works or fails with a useful error.
func TestEveryCommandInEveryMode(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	has := func(verb string) bool {
		return slices.ContainsFunc(lines, func(l string) bool { return strings.HasPrefix(l+" ", verb+" ") })
	}
	for _, v := range cockpitVerbs().syntax() {
		if !has(v.Name) {
			t.Errorf("no line for %s (%s)", v.Name, v.Usage)
		}
	}
	all := append([]string{"write leader set x 1", "step 2"}, lines...)
	for _, v := range grammar.Verbs() {
		if !has(v.Name) {
			all = append(all, v.Example)
		}
	}
	for _, p := range grammar.Prints() {
		line := fmt.Sprint("print ", p.What)
		switch p.What {
		case grammar.PrintView:
			line += " logs"
		case grammar.PrintPages:
			line += " append@last"
		case grammar.PrintTree, grammar.PrintStack:
			line += " node#1"
		case grammar.PrintNode, grammar.PrintData, grammar.PrintGoroutines, grammar.PrintRaft:
			line += " n1"
		}
		all = append(all, line)
	}
	running, recording := lookingIntoRaft(t, sevenSource(t)), readSource(t, recordedTruncation(t))
	for m, mode := range []struct {
		name string
		make func() *cockpit
	}{
		{"paused", func() *cockpit { return newCockpit(t, running, 120, 36) }},
		{"PAST", func() *cockpit { return newCockpit(t, running, 120, 36).keys("[", "[") }},
		{"recording", func() *cockpit { return newCockpit(t, recording, 120, 36).keys("end", "E", "E") }},
	} {
		t.Run(mode.name, func(t *testing.T) {
			for i, line := range all {
				if !tier.Has(i + m) {
					continue
				}
				c := mode.make()
				c.shows(mode.name)
				c.command(strings.ReplaceAll(line, "%", t.TempDir()))
				got := c.message()
				if strings.Contains(got, "does not know") || strings.Contains(got, "expected") || strings.Contains(got, "grammar.") {
					t.Errorf("%s: %s", line, got)
				}
				if c.death() != "" {
					t.Fatalf("%s: the cluster is dead: %+v", line, c.death())
				}
				c.wholeFrame()
			}
		})
	}
}
