// Package evidence says what the files of a cluster's servers mean together.
//
// It compares their logs, works out who can win an election, and predicts what a recovery from a
// lost quorum would keep. It reads no files: package internal/stores/store reads each server's into a Store.
//
// The files have no commit index. So an entry only counts as committed if the files prove it.
package evidence
