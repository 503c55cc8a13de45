// Package lint has the tests that concern the tree as a whole. They run in its root.
package lint

import (
	"log"
	"os"
	"testing"

	"raftscope/internal/testing/repo"
)

func TestMain(m *testing.M) {
	if err := os.Chdir(repo.Root); err != nil {
		log.Fatal(err)
	}
	repo.Root = "."
	m.Run()
}
