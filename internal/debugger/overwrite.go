package debugger

import (
	"context"
	"fmt"
	"io"
	"os"
	"slices"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/save"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/replay/load"
)

// OverwriteWarning names the notes and branches that --force is about to overwrite. It returns "" if there are none.
func OverwriteWarning(path string) string {
	has := save.InventoryAt(path)
	if has.Empty() {
		return ""
	}
	return fmt.Sprintf("--force overwrites %s, which has %s", human.ShellWord(path), has)
}

// WarnOfOverwrite prints the OverwriteWarning, if force is set and there is one.
func WarnOfOverwrite(w io.Writer, path string, force bool) {
	if !force {
		return
	}
	if warning := OverwriteWarning(path); warning != "" {
		fmt.Fprintln(w, "raftscope: warning:", warning)
	}
}

// overwrite saves a run over a file without losing its notes and branches. They go into the new file if they can. Otherwise
// the old file gets another name.
func (s *Saver) overwrite(ctx context.Context, path string, run replay.View, opt save.Options) error {
	read, _ := os.Stat(path)
	all, added, combined := s.combine(ctx, path, opt.Investigation)
	if combined {
		opt.Investigation = all
	}
	opt.Force = true
	opt.BeforeReplace = func() error {
		if now, _ := os.Stat(path); combined && os.SameFile(read, now) { // else another cockpit has just saved it
			return nil
		}
		return s.setAside(path)
	}
	if err := save.Write(ctx, path, run, opt); err != nil {
		return err
	}
	if combined && !added.Empty() {
		s.remark(fmt.Sprintf("The file %s still has %s", human.ShellWord(path), added.Brief()))
	}
	return nil
}

// setAside renames the file at a path if it has notes or branches, and says so.
func (s *Saver) setAside(path string) error {
	has := save.InventoryAt(path)
	if has.Empty() {
		return nil
	}
	aside, err := fsutil.SetAside(path)
	if err == nil {
		s.remark(fmt.Sprintf("The old file is now %s, because it has %s", human.ShellWord(aside), has.Brief()))
	}
	return err
}

// combine adds the notes and branches of the file at a path to ours. ok is false if one file cannot have both.
func (s *Saver) combine(ctx context.Context, path string, ours save.Investigation) (all save.Investigation, added save.Inventory, ok bool) {
	file, err := save.Open(path)
	if err != nil || file.Unreadable != nil {
		return all, added, false
	}
	gone, theirs := s.work.removals(), file.Investigation
	if theirs.Beyond(ours.Notes().With(gone.notes...)).Empty() { // force is about the recorded run
		return ours, added, true
	}
	if s.Redacts() || !readAllJournals(ctx, file) {
		return all, added, false
	}
	overlap, related := overlapOf(ours, file.Investigation, gone)
	if !related {
		return all, added, false
	}
	all, added = save.Combine(ours, file.Investigation, overlap)
	// Only the commands of the recorded branch would stay, and another version may not get the same events from them.
	risksEvents := slices.Contains(added.Branches, theirs.Recorded) && Origin(file.Header).Excuse() != ""
	return all, added, all.Fits() && !risksEvents
}

// readAllJournals gives each branch of a file its journal, including the recorded one. It reports whether that has worked.
func readAllJournals(ctx context.Context, file *save.File) bool {
	loader, err := load.Open(file.Path, load.Options{})
	if err != nil {
		return false
	}
	r := window.NewReader(loader, file.Path, window.Options{})
	defer r.Close()
	if r.Read(ctx) != nil || file.ReadJournals() != nil {
		return false
	}
	work := file.Investigation
	main := &work.Branches[slices.IndexFunc(work.Branches, func(b save.Branch) bool { return b.Number == work.Recorded })]
	end, err := r.Run().AtSeq(ctx, main.End.Seq)
	if err != nil || Origin(file.Header).check(end) != nil {
		return false
	}
	main.Journal = journalText(end.Later(max(end.Now(), main.End.At)))
	return main.Journal != nil
}
