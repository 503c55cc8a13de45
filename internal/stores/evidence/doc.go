// Package evidence says what the files of a cluster's servers mean together.
//
// It compares their logs, works out who can win an election, and predicts what a recovery from a
// lost quorum would keep. It reads no files: package internal/stores/store reads each server's into a Store.
//
// The files have no commit index. So an entry only counts as committed if the files prove it.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - store: what one server has on its disk
//   - server: one server's log and snapshots, and whether they are intact, moved or wiped
//   - cluster: which stores belong together, whose they are, and what could not be read
//   - range: the logs compared range by range, and which entries are proven committed
//   - entry: the contents of entries, to print or to search
//   - election: who can win the next election
//   - findings: what an operator should know about the files
//   - recovery: what a recovery with a peers.json keeps and loses, and its steps
//   - report: everything as plain text or JSON
package evidence
