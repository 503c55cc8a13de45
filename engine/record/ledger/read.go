package ledger

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// Entry is a directory of recordings.
type Entry struct {
	Dir, Stem string
	Family    string // equal for the directories whose nodes can be of one cluster

	// Test is the nearest one that may have used the nodes and has not passed, or else the one that started them. It is empty if
	// no test has run.
	Test   string
	Result Event // Passed, Failed, or empty if it did not finish
}

// ledgerScope is a test or a process.
type ledgerScope struct {
	id, name string // a process has no name
	parent   *ledgerScope
	tests    []*ledgerScope
	spawners []*ledgerScope // of a child process: the top tests that were running at its start
	result   Event          // empty while it runs
	shares   bool           // a process has nodes outside of its tests
}

type ledgerScopes map[string]*ledgerScope

func (all ledgerScopes) get(id string) *ledgerScope {
	if all[id] == nil {
		all[id] = &ledgerScope{id: id}
	}
	return all[id]
}

// Read returns the directories in the ledger in dir. After an error, it returns what the lines before it say.
func Read(dir string) (entries []Entry, err error) {
	file, err := os.Open(filepath.Join(dir, fileName))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	defer file.Close()

	all := ledgerScopes{}
	var made []Line
	for d := json.NewDecoder(file); err == nil && d.More(); {
		var line Line
		err = d.Decode(&line)
		all.take(line)
		if line.Event == Made {
			made = append(made, line)
		}
	}

	seen := map[string]bool{}
	for _, line := range slices.Backward(made) {
		if !seen[line.Dir] { // else a test has deleted it, and a later one has got its name
			entries = append(entries, all.get(line.Scope).entry(line))
		}
		seen[line.Dir] = true
	}
	slices.Reverse(entries)
	return entries, err
}

func (all ledgerScopes) take(line Line) {
	switch s := all.get(line.Scope); line.Event {
	case Spawned:
		s.parent = all.get(line.Parent)
		s.spawners = slices.DeleteFunc(slices.Clone(s.parent.tests), func(test *ledgerScope) bool { return test.result != "" })
		s.parent.shares = s.parent.shares || len(s.spawners) == 0
	case Began:
		s.name = line.Name
		s.parent = all.get(line.Parent)
		s.parent.tests = append(s.parent.tests, s)
	case Made:
		s.shares = s.name == ""
	case Passed, Failed, SubtestFailed:
		s.result = line.Event
	}
}

func (s *ledgerScope) entry(made Line) Entry {
	users, family := s.users()
	e := Entry{Dir: made.Dir, Stem: made.Stem, Family: family.id, Result: Passed}
	if len(users) == 0 {
		return e
	}

	// If another subtest has failed with these nodes, their recordings say so.
	isOwn := users[0] == s
	i := slices.IndexFunc(users, func(test *ledgerScope) bool {
		failedElsewhere := isOwn && test != s && test.result == SubtestFailed
		return test.result != Passed && !failedElsewhere
	})
	test := users[max(0, i)]
	e.Test = test.name
	e.Result = test.result

	isShared := s.name == "" && len(s.spawners) == 0
	switch {
	case e.Result == SubtestFailed:
		e.Result = Failed
	case e.Result == Passed && isShared:
		e.Test = "TestMain"
	}
	return e
}

// users returns the tests that may use the nodes of s, the nearest first. family is the scope that has all nodes that those can join.
func (s *ledgerScope) users() (tests []*ledgerScope, family *ledgerScope) {
	process := s
	for ; process.name != ""; process = process.parent {
		tests = append(tests, process)
		family = process
	}

	if len(process.spawners) > 0 { // how a child's own test ends says nothing: its parent may kill it
		return process.usersInParent(family)
	}
	if s == process {
		tests = process.tests
	}
	if process.parent != nil {
		outer, family := process.parent.users()
		return slices.Concat(outer, tests), family
	}
	if process.shares || family == nil {
		family = process
	}
	return tests, family
}

// usersInParent is users for a child process. top is the test that runs in it, or nil.
func (s *ledgerScope) usersInParent(top *ledgerScope) (tests []*ledgerScope, family *ledgerScope) {
	spawners := s.spawners
	if i := slices.IndexFunc(spawners, func(test *ledgerScope) bool { return top != nil && test.name == top.name }); i >= 0 {
		spawners = spawners[i : i+1] // a test that runs itself
	}

	for _, spawner := range spawners {
		var more []*ledgerScope
		more, family = spawner.users()
		tests = append(tests, more...)
	}
	if len(spawners) > 1 {
		_, family = s.parent.users()
	}
	return tests, family
}
