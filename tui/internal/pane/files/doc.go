// Package files shows the files of a cluster's servers. It takes the place of view 2.
//
// It has five pages: the overview, one server, all entries, one entry, and a recovery. Each is a list of
// items. All findings and their sentences come from package evidence, so this package only lays
// them out. It never reads a file while it draws: see View.Jobs.
package files
