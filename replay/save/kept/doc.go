// Package kept has the copies that cockpits keep of their runs, so that a closed terminal or a crash loses nothing.
//
// A cockpit takes a [Slot] in the user's [Dir], and keeps a [Copy] there up to date. When it ends, its [Exit] decides what becomes
// of that. The directory has limits, and a run with commands, notes or branches is only deleted after the user has been warned.
package kept
