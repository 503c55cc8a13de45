// Package files shows the files of a cluster's servers. It takes the place of view 2.
//
// It has five pages: the overview, one server, all entries, one entry, and a recovery. Each is a list of
// items. All findings and their sentences come from package evidence, so this package only lays
// them out. It never reads a file while it draws: see View.Jobs.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - view: the pane, with its search and the jobs that read files in the background
//   - page: the overview, a server, the ranges of the logs, the entries, an entry and a recovery
//   - layout: lines, tables, lists and short names
package files
