//go:build unix

package main

import (
	"testing"

	"raftscope/internal/tuitest"
)

func TestPromiseCockpit(t *testing.T) {
	needsEqualRuns(t)
	t.Parallel()
	if err := tuitest.Play("testdata/promises.txtar", stories(t)); err != nil {
		t.Error(err)
	}
}
