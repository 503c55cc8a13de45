// Package ledger tells "raftscope go test" which tests have not passed, and where their recordings are.
//
// A test's process can die at any moment, in a panic or a timeout. So it keeps a file that lists each test from its first node
// until it has passed.
package ledger

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
)

// Environment variables of a recorded program.
const (
	// RecordEnv names the directory for recordings that the user wants to keep.
	RecordEnv = "RAFTSCOPE_RECORD"
	// RunEnv names the temporary directory of one "raftscope go test". It has the ledgers, and the recordings unless RecordEnv is set.
	RunEnv = "RAFTSCOPE_TEST_RUN"
)

const ending = ".ledger"

// Entry is one cluster of a test that has not passed.
type Entry struct {
	Test   string
	Dir    string // has the recordings
	Failed bool   // false while the test runs
}

// Write replaces the ledger of the given name in dir.
func Write(dir, name string, entries []Entry) error {
	data, err := json.Marshal(entries)
	if err != nil {
		return err
	}

	draft := filepath.Join(dir, name)
	if err := os.WriteFile(draft, data, 0o600); err != nil {
		return err
	}
	return os.Rename(draft, draft+ending)
}

// ReadAll returns the entries of all ledgers in dir.
func ReadAll(dir string) (all []Entry, err error) {
	files, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}

	for _, file := range files {
		if file.IsDir() || filepath.Ext(file.Name()) != ending {
			continue
		}
		data, err := os.ReadFile(filepath.Join(dir, file.Name()))
		if err != nil {
			return all, err
		}

		var entries []Entry
		if err := json.Unmarshal(data, &entries); err != nil {
			return all, fmt.Errorf("read %s: %w", file.Name(), err)
		}
		all = append(all, entries...)
	}
	return all, nil
}
