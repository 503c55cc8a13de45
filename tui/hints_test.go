package tui

import (
	"go/scanner"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/grammar/habit"
)

// hintCase is a line that gets a hint. n1 leads, and before has run.
type hintCase struct{ options, before, line string }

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
	{before: "load 5", line: "truncate n2 from=9"},
	{before: "hold disk n1 ; set x 1 ; run 9ms ; pause n2 ; fill n3 ; kill n3 ; bandwidth n1 | n2 1Mbit", line: "reconnect all"},
	{line: "save taken.rsc"},
	{line: "save a.txt"},
	{options: "clock=wall", line: "step"},
	{options: "clock=wall", line: "break election"},
	{options: "clock=wall", line: "print raft n1"},
	{options: "clock=wall", line: "share"},
}

// unprovokedHints are no message, or need more than the built-in cluster and a line. Each has a part of its text, and its line.
var unprovokedHints = map[string]string{
	"Each has its own page":            "help forge",
	"is still starting":                "advance 1s",
	"upgraded needs App.Old":           "restart n1",
	"Type: write ":                     "write leader apply x",
	"To see its state":                 "print data n2",
	"To end it now":                    "crash n1",
	"the first election is for":        "run until leader",
	"has no logs and messages":         "draw tree",
	"no write or election is selected": "draw logs",
	"Press q to save the run":          "save run.rsc",
}

var (
	hintPattern    = regexp.MustCompile(`(?:\b[Tt]ype|it first): (.*)`)
	examplePattern = regexp.MustCompile(`[Ff]or example: (.*)`)
	placeholders   = strings.NewReplacer("NODE", "n2", "CONDITION", "leader")
	variableText   = regexp.MustCompile(`%(\[\d\])?[a-z]|NODE|\.\.\.|^!`)
)

// linesIn returns the lines that a message names, except those for a shell.
func linesIn(message string, pattern *regexp.Regexp) (lines []string) {
	for sentence := range strings.SplitSeq(message, ". ") {
		found := pattern.FindStringSubmatch(sentence)
		if found != nil && !slices.Contains([]string{"raftscope", "go"}, firstWord(found[1])) {
			lines = append(lines, placeholders.Replace(found[1]))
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
	cluster, first := "cluster leader=n1 "+h.options, []string{"run until leader", "advance 100ms"}
	if h.options == "clock=wall" { // real time passes until there is a leader
		cluster, first = "cluster clock=wall HeartbeatTimeout=200ms ElectionTimeout=200ms LeaderLeaseTimeout=200ms", nil
	}
	c := liveCockpit(t, cluster, 120, 36, first...)
	if firstWord(h.line) == "print" {
		c.lookIntoRaft()
	}
	c.command(h.before)
	c.isFine()
	c.command(h.line)
	return c
}

// follow runs each line that the hint names, in the state in which it is shown. It returns the message.
func (h hintCase) follow(t *testing.T) string {
	c := h.provoke(t)
	message := c.message()
	lines := linesIn(message, hintPattern)
	if len(lines) == 0 {
		t.Errorf("no hint: %s", message)
	}
	for i, line := range lines {
		if line == "debug" { // it would give the terminal to Delve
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

// habitCases tries each word that a short form begins with. It returns a case for each different hint, and checks the examples.
func habitCases(t *testing.T) (all []hintCase) {
	parser := threeNodes()
	seen := map[string]bool{}
	for _, word := range append([]string{"wq"}, habit.FirstWords()...) {
		for _, line := range []string{word, word + " ?"} {
			_, err := parser.Line(1, line)
			if err == nil || seen[err.Error()] {
				continue
			}
			seen[err.Error()] = true
			if linesIn(err.Error(), hintPattern) != nil {
				all = append(all, hintCase{line: line})
			}
			for _, example := range linesIn(err.Error(), examplePattern) {
				if _, err := parser.Line(1, example); err != nil {
					t.Errorf("%s has the example %s: %v", line, example, err)
				}
			}
		}
	}
	return all
}

// hintsInSource returns the file of each string with a hint, in the packages whose messages the cockpit shows.
func hintsInSource(t *testing.T) map[string]string {
	all := map[string]string{}
	visit := func(path string, _ fs.DirEntry, err error) error {
		if filepath.Ext(path) != ".go" || strings.HasSuffix(path, "_test.go") {
			return err
		}
		source, err := os.ReadFile(path)
		var s scanner.Scanner
		s.Init(token.NewFileSet().AddFile(path, -1, len(source)), source, nil, 0)
		for _, kind, literal := s.Scan(); kind != token.EOF; _, kind, literal = s.Scan() {
			if text, _ := strconv.Unquote(literal); linesIn(text, hintPattern) != nil {
				all[text] = path
			}
		}
		return err
	}
	for _, dir := range []string{".", "../engine", "../internal/debugger", "../internal/grammar", "../replay"} {
		if err := filepath.WalkDir(dir, visit); err != nil {
			t.Fatal(err)
		}
	}
	return all
}

// madeOf reports whether a message has all the constant parts of a string in the source.
func madeOf(message, text string) bool {
	return !slices.ContainsFunc(variableText.Split(text, -1), func(part string) bool { return !strings.Contains(message, part) })
}

func TestEveryHintNamesALineThatWorks(t *testing.T) {
	var messages []string
	cases := slices.Concat(hintCases, habitCases(t))
	for _, h := range cases {
		t.Run(h.line, func(t *testing.T) { messages = append(messages, h.follow(t)) })
	}
	if len(messages) < len(cases) {
		t.Skip("only some cases have run")
	}
	for text, path := range hintsInSource(t) {
		if slices.ContainsFunc(messages, func(message string) bool { return madeOf(message, text) }) {
			continue
		}
		line := ""
		for part, example := range unprovokedHints {
			if strings.Contains(text, part) {
				line = example
			}
		}
		if line == "" {
			t.Errorf("%s: no case provokes %q", path, text)
		} else if _, err := promptParser().Line(1, line); err != nil || !madeOf(line, linesIn(text, hintPattern)[0]) {
			t.Errorf("%s: %q does not name a valid line like %q: %v", path, text, line, err)
		}
	}
}
