//go:build unix

package cli

import (
	"testing"

	"raftscope/internal/testing/tuitest"
)

func TestPromiseCockpit(t *testing.T) {
	needsEqualRuns(t)
	t.Parallel()
	if err := tuitest.Play("testdata/promises.txtar", stories(t)); err != nil {
		t.Error(err)
	}
}

func TestPromiseInvestigation(t *testing.T) {
	needsReleasedRuns(t)
	t.Parallel()
	if err := tuitest.Play("testdata/promises-investigation.txtar", stories(t)); err != nil {
		t.Error(err)
	}
}
