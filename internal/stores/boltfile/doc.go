// Package boltfile reads a bbolt database that can come from anywhere.
//
// The file can be damaged, malicious, or in use by a server. The package reads the format itself,
// because bbolt trusts its files: a damaged page makes it panic, and a loop between pages makes it
// run forever. It never maps, writes or waits, and keeps only a few pages in memory.
//
// A file begins with two meta pages. Each describes a [State]: that after the last transaction, and
// that after the one before. A state is a tree of buckets, and each bucket is a tree of keys.
//
//	f, err := boltfile.Open("raft.db")
//	...
//	defer f.Close()
//	free, err := f.States()[0].Check(ctx, boltfile.Visitor{Item: func(bucket string, key, value []byte) error { ... }})
//
// # Torn copies
//
// A copy of a busy file has old meta pages, and other pages that later transactions have reused.
// Only meta pages have checksums. So [State.Check] verifies everything that bbolt guarantees:
//
//   - Each page has its own number, one parent, and the size that its contents need.
//   - Keys are in order, and each page begins with the key that its parent has for it.
//   - All leaves of a bucket are at the same depth.
//   - Each page is either in use or on the free list, if the file has one.
//
// Without a free list, some torn copies pass these checks. See [State.HasFreeList].
package boltfile
