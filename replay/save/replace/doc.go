// Package replace is the only way in which raftscope puts a file in the place of a recording, or a recording in the place of a file.
//
//	write a draft ─> read it back ─> compare it with the old file ─┬─ nothing would be gone ─> replace the old file
//	                                                               └─ otherwise ────────────> set the old file aside first
//
// The decision only depends on the two files, and not on what a caller remembers. So it also holds if somebody else has written
// the old file, if that is damaged, or if the caller has a bug. An old file that is set aside gets a name like run.old.rsc, and
// the caller must show that [Aside] to the user.
//
// A plain run is one of a scenario, without notes, branches or damage. It takes the place of the plain run that was set
// aside before it, unless the [Options] have KeepAll. A name does not prove which file that is, so a hidden receipt has its
// checksum. All other old files stay.
//
// A file that is read-only or being recorded is refused. After a failure or a kill, the old file is still there.
//
//	aside, err := replace.File(ctx, "run.rsc", replace.Options{Force: true}, func(draft string) error {
//		return save.WriteDraft(ctx, draft, run, save.Options{})
//	})
package replace
