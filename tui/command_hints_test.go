package tui

import (
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/engine/kv"
	"raftscope/internal/base/memory"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar/synonym"
)

// hintCase is a line that gets a hint, after before has run.
type hintCase struct {
	options, before, line string
	open                  func(*testing.T) *cockpit // by default, a cluster with the options, in which n1 leads
}

var hintCases = []hintCase{
	{line: "compare HeartbeatTimeout=200ms"},
	{line: "compare ElectionTimeout=200ms"},
	{line: "set heartbeat 100ms"},
	{line: "set heartbeat 2s"},
	{line: "set commit 10ms"},
	{options: "LeaderLeaseTimeout=900ms", line: "set election 700ms"},
	{line: "set greeting hello world wait"},
	{line: "set theme blue"},
	{line: "set x size=4KiB"},
	{line: "reload HeartbeatTimeout=2s"},
	{line: "reload ElectionTimeout=100ms"},
	{line: "reload n2 HeartbeatTimeout=100ms"},
	{line: "reload LeaderLeaseTimeout=2s"},
	{line: "cluster TrailingLogs=5"},
	{line: "cluster"},
	{line: "with leader=n1"},
	{line: "goto 5s"},
	{line: "restore from=n2"},
	{line: "restart n2 upgraded"},
	{line: "write leader get x"},
	{line: "kill n2 in 1s"},
	{line: "kill n2 and then sleep 1s then start n2"},
	{line: "cut n1 n2"},
	{line: "drop n1 n2"},
	{line: "drop a heartbeat"},
	{line: "del n2"},
	{line: "w out.rsc"},
	{line: "w"},
	{before: "set x 1 wait", line: "write tree.svg"},
	{line: "add n4 with snapshot"},
	{line: "add a nonvoter that needs a snapshot"},
	{line: "fsync n1 200ms"},
	{line: "disk leader 1s"},
	{line: "network n2 50 ms"},
	{line: "break n1 term"},
	{line: "tbreak commitIndex"},
	{line: "watch n1.term == 3"},
	{line: "crash the leader after the next write"},
	{line: "kill n2 before its next fsync"},
	{line: "partition leader after the next write"},
	{before: "kill n1", line: "restart n1 after the next election"},
	{line: "release n1"},
	{line: "p t"},
	{line: "etcdctl get foo --prefix"},
	{line: "etcdctl member list -w table"},
	{line: "etcdctl watch foo"},
	{line: "etcdctl defrag"},
	{line: "write 5"},
	{line: "write 1"},
	{line: "step down n1"},
	{before: "note here", line: "delete note 1"},
	{before: "break election", line: "clear 1"},
	{before: "break election", line: "clear all"},
	{before: "drop 50%", line: "delete 1"},
	{before: "kill n1 ; run 20ms ; break election ; goto -10ms", line: "continue"},
	{before: "kill n2", line: "kill n2"},
	{before: "kill n1", line: "kill leader"},
	{options: "disk-mode=pipelined", before: "kill n2 ; disk-queue n2 append 1", line: "start n2"},
	{before: "freeze n2", line: "release all"},
	{before: "run 100ms ; set x 1 ; step 2", line: "truncate n2 from=3"},
	{before: "disk n2 full", line: "disk n2 full only=growth"},
	{before: "disk n2 nosync", line: "disk n2 nosync flush=5s"},
	{open: finishOfAHeldTruncation},
	{line: "notes 1 delete", open: func(t *testing.T) *cockpit { return openedAt(t, savedTalk, 1).reopened() }},
	{before: "run 100ms ; disk n2 full ; set x 1 ; step 2", line: "truncate exec@1"},
	{before: "load 5", line: "truncate n2 from=9"},
	{before: "hold disk n1 ; set x 1 ; run 9ms ; pause n2 ; fill n3 ; kill n3 ; bandwidth n1 | n2 1Mbit", line: "reconnect all"},
	{line: "save taken.rsc"},
	{line: "save a.txt"},
	{before: "report a.md ; set x 1 wait", line: "report a.md"},
	{open: forkOfAnOverwrittenFile, line: "save b.rsc"},
	{open: runOfGo126, line: "crash n3"},
	{open: runOfGo126, line: "share"},
	{options: "clock=wall", line: "step"},
	{options: "clock=wall", line: "truncate plan"},
	{options: "clock=wall", line: "truncate acknowledged=wipe wait=off"},
	{options: "clock=wall", line: "break election"},
	{options: "clock=wall", line: "print raft n1"},
	{options: "clock=wall", line: "share"},
	{options: "clock=wall", line: "timeout n2"},
	{line: "timeout n1"},
	{line: "timeout n2 x2"},
	{line: "timeout n2 timer=election"},
	{before: "timeout n2", line: "timeout n2"},
	{before: "pause n2", line: "timeout n2"},
	{before: "delay disk n2 by=1s ; set x 1 ; run 20ms ; freeze n2", line: "timeout n2"},
	{before: "hold disk n2 ; set x 1 ; run 20ms", line: "timeout n2"},
	{before: "delay disk n2 by=1m ; set x 1 ; run 100ms ; stop n2", line: "start n2"},
	{options: "app=" + hintedApp, line: "restart n2 upgraded"},
	{options: "app=" + hintedApp, line: "write n1 set x 1"},
	{options: "app=" + hintedApp, line: "read n1 get x"},
	{options: "app=" + hintedApp, before: "crash n2 ; start n2", line: "restore from=n2"},
	{before: "load 100 ; advance 1s", line: "with net=20ms"},
	{open: beforeTheFirstElection, line: "elect n2"},
	{open: beforeTheFirstElection, line: "draw tree"},
	{line: "draw logs", open: func(t *testing.T) *cockpit {
		return replayCockpit(t, dqliteTrace, 120, 36).keys("backspace", "down", "enter")
	}},
	{open: func(t *testing.T) *cockpit { return seven(t, 120, 36).keys(":", "help", "enter") }},
	{open: func(t *testing.T) *cockpit {
		c := newCockpit(t, fillingUp(memory.ErrFull, sevenSource(t)), 120, 36)
		c.command("pace max")
		return c.keys("space")
	}},
}

var dqliteTrace, _ = filepath.Abs("../testdata/traces/dqlite.trace")

// hintedApp is a user's app whose snapshot store takes a while to open.
var hintedApp = app.Register(app.App{
	Name:    "hinted",
	New:     func(_, _ string) (raft.FSM, error) { return kv.New(), nil },
	Command: func(*rand.Rand) []byte { return []byte("x") },
	State:   func(fsm raft.FSM) any { return fsm.(*kv.Store).Hash() },
	Snapshots: func(dir string) (raft.SnapshotStore, error) {
		time.Sleep(time.Millisecond)
		return raft.NewFileSnapshotStore(dir, 2, io.Discard)
	},
}, nil)

var recordingOfGo126, _ = filepath.Abs("../testdata/released/cbb8d1f6/recordings/unreported.rsc")

// runOfGo126 returns a cockpit at the end of a recording whose commands give another run shortly before that.
func runOfGo126(t *testing.T) *cockpit {
	return replayCockpit(t, recordingOfGo126, 120, 36).keys("end")
}

func beforeTheFirstElection(t *testing.T) *cockpit {
	return liveCockpit(t, "cluster leader=n1", 120, 36, "advance 10ms")
}

var (
	hintPattern    = regexp.MustCompile(`(?:\b[Tt]ype|it first): ([^│\n]*)`)
	examplePattern = regexp.MustCompile(`[Ff]or example: (.*)`)
	placeholders   = strings.NewReplacer("NODE", "n2", "CONDITION", "leader", "COMMAND", "x")
	variableText   = regexp.MustCompile(`%(\[\d\])?[a-z]|NODE|\.\.\.|^!`)
)

// linesIn returns the lines that a message names, except those for a shell, which package cli tests.
func linesIn(message string, pattern *regexp.Regexp) (lines []string) {
	for sentence := range strings.SplitSeq(message, ". ") {
		found := pattern.FindStringSubmatch(sentence)
		if found != nil && !slices.Contains([]string{"raftscope", "go"}, firstWord(found[1])) {
			lines = append(lines, placeholders.Replace(strings.TrimSpace(found[1])))
		}
	}
	return lines
}

// provoke returns a new cockpit that shows the hint.
func (h hintCase) provoke(t *testing.T) *cockpit {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("taken.rsc", nil, 0o600); err != nil {
		t.Fatal(err)
	}
	c := h.cockpit(t)
	if firstWord(h.line) == "print" || h.line == "thread" {
		c.lookIntoRaft()
	}
	if h.before != "" {
		c.command(h.before)
		c.isFine()
	}
	if h.line != "" {
		c.command(h.line)
	}
	return c
}

func (h hintCase) cockpit(t *testing.T) *cockpit {
	switch {
	case h.open != nil:
		return h.open(t)
	case h.options == "clock=wall": // real time passes until there is a leader
		return liveCockpit(t, "cluster clock=wall HeartbeatTimeout=200ms ElectionTimeout=200ms LeaderLeaseTimeout=200ms", 120, 36)
	}
	return liveCockpit(t, "cluster leader=n1 "+h.options, 120, 36, "run until leader", "advance 100ms")
}

// follow runs each line that the hint names, in the state in which it is shown. It returns the message.
func (h hintCase) follow(t *testing.T) string {
	c := h.provoke(t)
	message := c.message()
	if c.dialog() != nil {
		message = c.keys("end").screen()
		c.keys("esc")
	}
	lines := slices.Concat(linesIn(message, hintPattern), linesIn(message, examplePattern))
	if len(lines) == 0 {
		t.Errorf("no hint: %s", message)
	}
	for i, line := range lines {
		if line == "debug" { // it gives the terminal to Delve, see TestDelve in package cli
			continue
		}
		if i > 0 {
			c = h.provoke(t)
		}
		if c.keys(":", line, "enter"); c.complains() || c.asks() {
			t.Errorf("%s\nbut %q gives\n%s", message, line, c.screen())
		}
	}
	return message
}

// exampleNeeds has what must have happened before some examples make sense.
var exampleNeeds = map[string]string{
	"step 10":                "write n1 set x 1",
	"start all":              "crash n2",
	"thaw all":               "freeze all",
	"restore from=leader":    "set x 1 wait ; snapshot n1 wait",
	"expect commit all >= 3": "set x 1 wait ; advance 500ms",
	"delete 1":               "break election",
}

// synonymCases tries each word that a short form begins with. It returns a case for each different hint or example.
func synonymCases() (all []hintCase) {
	parser := threeNodes()
	seen := map[string]bool{"": true}
	for _, word := range append([]string{"wq"}, synonym.FirstWords()...) {
		for _, line := range []string{word, word + " ?"} {
			_, err := parser.Line(1, line)
			if err == nil {
				continue
			}
			hint := examplePattern.FindString(err.Error())
			if linesIn(err.Error(), hintPattern) != nil {
				hint = err.Error()
			}
			if !seen[hint] {
				seen[hint] = true
				all = append(all, hintCase{before: exampleNeeds[strings.TrimPrefix(hint, "For example: ")], line: line})
			}
		}
	}
	return all
}

// hintsInSource returns the file of each string with a hint, in the packages whose messages the cockpit shows.
func hintsInSource(t *testing.T) map[string]string {
	all := repo.Strings(t, "tui", "engine", "internal/debugger", "replay")
	maps.DeleteFunc(all, func(text, path string) bool {
		isOfPlanner := filepath.Base(filepath.Dir(path)) == "truncation" // its progress line is no message
		return isOfPlanner || linesIn(text, hintPattern) == nil
	})
	return all
}

// madeOf reports whether a message has all the constant parts of a string in the source.
func madeOf(message, text string) bool {
	return !slices.ContainsFunc(variableText.Split(text, -1), func(part string) bool { return !strings.Contains(message, part) })
}

func TestEveryHintNamesALineThatWorks(t *testing.T) {
	tier.Slow(t)
	var messages []string
	cases := slices.Concat(hintCases, synonymCases())
	for _, h := range cases {
		t.Run(h.line, func(t *testing.T) { messages = append(messages, h.follow(t)) })
	}
	if len(messages) < len(cases) {
		t.Skip("only some cases have run")
	}
	for text, path := range hintsInSource(t) {
		if !slices.ContainsFunc(messages, func(message string) bool { return madeOf(message, text) }) {
			t.Errorf("%s: no case provokes %q", path, text)
		}
	}
}

// finishOfAHeldTruncation returns a cockpit in which f cannot go on.
func finishOfAHeldTruncation(t *testing.T) *cockpit {
	c := liveCockpit(t, "cluster leader=n1", 120, 36, "run until leader", "advance 200ms")
	return c.keys("x", "%", "H", "w", "enter", "s", "s", "X", "enter", "f", "f")
}
