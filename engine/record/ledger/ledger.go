// Package ledger tells "raftscope go test" how the tests have ended, and where their recordings are.
//
// A test's process can die at any moment, in a panic or a timeout. So all processes of a run append to one file as things happen.
// The order of its lines also says which tests were running when a child process started.
package ledger

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// Environment variables of a recorded program.
const (
	// RecordEnv names the directory for recordings that the user wants to keep.
	RecordEnv = "RAFTSCOPE_RECORD"
	// RunEnv names the temporary directory of one "raftscope go test". It has the ledger, and the recordings unless RecordEnv is set.
	RunEnv = "RAFTSCOPE_TEST_RUN"
	// ParentEnv has the scope of the process that has started this one.
	ParentEnv = "RAFTSCOPE_TEST_PARENT"
)

const fileName = ".ledger"

// Event is what a line reports.
type Event string

// The events, with the fields that they set.
const (
	Spawned Event = "spawned" // a child process: Parent
	Began   Event = "began"   // a test: Parent and Name
	Made    Event = "made"    // a directory: Dir and Stem
	Passed  Event = "passed"
	Failed  Event = "failed"

	SubtestFailed Event = "subtest-failed" // and the test itself has not
)

// Line is a line of the ledger.
type Line struct {
	Event     Event
	Scope     string // identifies a test or a process
	Parent    string `json:",omitempty"`
	Name      string `json:",omitempty"`
	Dir, Stem string `json:",omitempty"` // see NewDir
}

// Append adds a line to the ledger in dir.
func Append(dir string, line Line) error {
	file, err := os.OpenFile(filepath.Join(dir, fileName), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	return errors.Join(json.NewEncoder(file).Encode(line), file.Close()) // one write, so lines do not mix
}

// NewDir makes the first directory of stem, stem-2, stem-3 and so on that does not exist.
func NewDir(stem string) (string, error) {
	if err := os.MkdirAll(filepath.Dir(stem), 0o700); err != nil {
		return "", err
	}

	dir := stem
	for number := 2; ; number++ {
		if err := os.Mkdir(dir, 0o700); !errors.Is(err, fs.ErrExist) {
			return dir, err
		}
		dir = fmt.Sprint(stem, "-", number)
	}
}
