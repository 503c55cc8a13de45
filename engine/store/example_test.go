package store_test

import (
	"context"
	"fmt"
	"log"
	"path/filepath"

	"raftscope/engine/store"
)

// Find the servers' files in a directory, and read each server's term.
func Example() {
	ctx := context.Background()
	found, err := store.Find(ctx, "../../testdata/stores")
	if err != nil {
		log.Fatal(err)
	}
	for _, path := range found.Stores {
		server, err := store.Read(ctx, path)
		if err != nil {
			log.Fatal(err)
		}
		fmt.Printf("%s: term %d, %d problems\n", filepath.Base(path), server.Term, len(server.Problems))
	}
	// Output:
	// alpha.db: term 2, 0 problems
	// beta.db: term 3, 0 problems
	// gamma.db: term 3, 0 problems
}
