package catalog_test

import (
	"fmt"

	"raftscope/sm/catalog"
)

// List the states of a log entry, and the states that can follow each.
func Example() {
	for _, state := range catalog.Entry.States() {
		fmt.Println(state.Name, state.Next)
	}
	// Output:
	// created [stored FAILED]
	// stored [committed TRUNCATED COMPACTED REPLACED OVERWRITTEN]
	// committed [applying COMPACTED REPLACED]
	// applying [APPLIED]
	// APPLIED [applying COMPACTED REPLACED]
	// TRUNCATED []
	// COMPACTED []
	// REPLACED [TRUNCATED COMPACTED OVERWRITTEN]
	// OVERWRITTEN []
	// FAILED []
}
