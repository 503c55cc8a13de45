// Package kept has the copies that cockpits keep of their runs, so that a closed terminal or a crash loses nothing.
//
// A cockpit takes a [Slot] in the user's [Dir], and keeps a [Copy] there up to date. When it ends, its [Exit] decides what becomes
// of that. The directory has limits, and a run with commands, notes or branches is only deleted after the user has been warned.
//
// Copies of 1 MiB or more share one limit, and those with the most work get room first. If the directory is full or not writable,
// the copy moves to the temporary directory. A copy that another program changes is written again.
package kept
