package debugger

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/load"
	"raftscope/replay/notes"
	"raftscope/replay/save"
	"raftscope/replay/save/replace"
	"raftscope/replay/window"
)

// Saver writes the recordings that the user asks for in the cockpit. That of a Pool also lists scenarios and shared lines.
type Saver struct {
	Header  recorder.Header
	Opened  OpenedFile
	payload recorder.Payload
	work    sharedWork

	autosaver *Autosaver // may be nil
	securing  sync.Once  // see secureOpened

	IsOriginal func(path string) bool // reports an input that must not be replaced, such as an archive. It may be nil

	busy    sync.Mutex  // held while it works
	says    []lastLine  // how to open each file
	known   []knownFile // only a task uses it, once the debugger is open
	remarks []string    // about overwritten files; a task adds them, and its commit takes them

	stored    []int64            // the serials of the recordings that are read from the opened file
	annotated save.Investigation // its branches, with the notes that it was opened or last saved with

	receipts         receiptCache
	openedHasReceipt bool // it never changes once the debugger is open
}

// OpenedFile is the recording that a cockpit shows or continues. It is zero if there is none.
type OpenedFile struct {
	File   *save.File // nil for traces and the recordings of servers
	Follow bool       // another process may append to it

	// These are zero if a cluster continues the recording.
	Run     *window.Run
	Inputs  []string               // the files of traces and servers
	Header  func() recorder.Header // for a copy
	Loading func() load.Progress
}

// openedIsUnchanged reports whether the opened file looks as it did, or there is none.
func (s *Saver) openedIsUnchanged() bool {
	file := s.Opened.File
	if file == nil {
		return true
	}

	now, err := os.Stat(file.Path)
	if err != nil {
		return false
	}
	then := file.Stat()
	isGrowing := s.Opened.Follow || !file.Complete()
	return sameState(then, now) || isGrowing && os.SameFile(then, now) && now.Size() >= then.Size()
}

func sameState(then, now os.FileInfo) bool {
	return os.SameFile(then, now) && then.ModTime().Equal(now.ModTime()) && then.Size() == now.Size()
}

// Save writes an investigation as a recording. If that is the opened one, it only changes the notes in it.
func (s *Saver) Save(ctx context.Context, work save.Investigation, path string, force bool) error {
	s.busy.Lock()
	defer s.busy.Unlock()

	if fsutil.Overwrites(path, s.Opened.Inputs...) {
		return fmt.Errorf("save %s: raftscope never changes a server's recording or a trace. Save a copy under another name", path)
	}

	var err error
	inPlace := s.onlyAnnotates(work) && s.Opened.File.Is(path)
	if inPlace {
		err = s.annotate(ctx, work)
	} else {
		err = s.replace(ctx, path, replace.Options{Force: force}, func(draft string) error { return s.writeDraft(ctx, draft, work) })
	}

	switch isRefused := errors.Is(err, replace.ErrBusy) || errors.Is(err, save.ErrReadOnly); {
	case err != nil && (inPlace || isRefused):
		return fmt.Errorf("save %s: %w. Save a copy under another name", path, err)
	case errors.Is(err, window.ErrStale) && len(work.Branches) > 1 && s.openedBranch(work) > 0:
		// To open the file again would end this cockpit, with the branches that only it has.
		return fmt.Errorf("save %s: the file of branch %d is damaged or has changed. %s. To save the other branches, first type: branch %[2]d drop",
			path, s.openedBranch(work), s.saveOutline(work, path))
	case errors.Is(err, window.ErrStale):
		return fmt.Errorf("save %s: %w", path, s.eventsGone(work, path))
	case err != nil:
		return fmt.Errorf("save %s: %w", path, err)
	}

	if !inPlace && s.Opened.File != nil && s.Opened.File.Is(path) { // the file has these branches now
		s.annotated = withoutRuns(s.Allowed(work))
	}

	s.work.savedTo(path)
	s.recommend(path, human.Advice("Saved. "+howToOpen(work, s.Redacts()))+human.ShellWord(path))
	return nil
}

// writeDraft writes a new recording, and keeps its receipt.
func (s *Saver) writeDraft(ctx context.Context, draft string, work save.Investigation) error {
	opt := s.Options(work)
	opt.Damaged = opt.Original != nil && len(s.Opened.Loading().Damage.Reasons()) > 0
	if err := save.WriteDraft(ctx, draft, work.Main().Run, opt); err != nil {
		return err
	}

	s.receipts.addDraft(draft, opt.Investigation)
	return nil
}

// openedBranch returns the number of the branch that is the opened recording, or 0.
func (s *Saver) openedBranch(work save.Investigation) int {
	for _, b := range work.Branches {
		if b.HasRun() && window.RunOf(b.Run.Timeline()) == s.Opened.Run {
			return b.Number
		}
	}
	return 0
}

// vouchFor gives the opened file its receipt. The file must be intact.
func (s *Saver) vouchFor(file *save.File, work save.Investigation) {
	if work.Main().End.Seq == file.Last() { // else a cluster has completed its last instant
		s.receipts.add(file, work)
		s.openedHasReceipt = true
	}
}

// opened says that the cockpit has all that is in a file.
func (s *Saver) opened(file *save.File, work save.Investigation) {
	s.known = append(s.known, knownFile{FileInfo: file.Stat(), opened: true})
	s.annotated = withoutRuns(work)
	s.stored = nil
	for _, b := range work.Branches {
		if b.HasEvents() && s.Opened.Run != nil {
			s.stored = append(s.stored, b.Serial)
		}
	}
}

// onlyAnnotates reports whether an investigation has no other events than the opened recording, and has dropped none of them.
// The recording must still be at its path.
func (s *Saver) onlyAnnotates(work save.Investigation) bool {
	if s.Opened.File == nil || s.Opened.Run == nil || s.Opened.File.Replaced() {
		return false
	}
	if len(work.Branches) == 1 && len(s.work.removals().Branches) == 0 {
		return window.RunOf(work.Main().Run.Timeline()) == s.Opened.Run
	}

	return slices.EqualFunc(work.Branches, s.annotated.Branches, func(ours, stored save.Branch) bool {
		return ours.Number == stored.Number && (!ours.HasEvents() || s.isStored(ours))
	})
}

// isStored reports whether a branch is a recording from the opened file.
func (s *Saver) isStored(b save.Branch) bool {
	return slices.Contains(s.stored, b.Serial)
}

// annotate stores the notes in the opened file.
func (s *Saver) annotate(ctx context.Context, work save.Investigation) error {
	file := s.Opened.File
	work = s.Allowed(work)
	base := s.annotated
	if len(base.Branches) == 0 {
		base = file.Investigation
	}
	if len(work.Branches) == 1 {
		base = base.Only(base.Recorded) // or the notes of the other branches would count as deleted
	}

	hasAllEvents := s.openedIsUnchanged() || s.receipts.cover(file.Path, work)
	err := s.replace(ctx, file.Path, replace.Options{Force: true}, func(draft string) error {
		err := file.Annotate(ctx, draft, base, work)
		if err == nil && hasAllEvents {
			s.receipts.addDraft(draft, work)
		}
		return err
	})
	if err != nil {
		return err
	}

	s.annotated = withoutRuns(work)
	return nil
}

// replace is replace.File, and tells the user of a file that is set aside.
func (s *Saver) replace(ctx context.Context, path string, opt replace.Options, write func(draft string) error) error {
	if s.IsOriginal != nil && s.IsOriginal(path) {
		return errors.New("this run is read from that file. Save a copy under another name")
	}

	opt.Removed, opt.KeepAll = s.work.removals(), true
	if !s.knows(path, func(f knownFile) bool { return f.only == 0 }) { // its branches may have other numbers
		opt.Removed.Branches = nil
	}

	aside, err := replace.File(ctx, path, opt, write)
	if aside.Path != "" {
		s.work.savedTo(aside.Path)
		s.noteOverwritten(human.Capital(aside.String()))
	}
	return err
}

// knownFile is a file as the cockpit has opened or saved it. It has an earlier state of one branch, or of all if only is 0.
type knownFile struct {
	os.FileInfo
	only   int
	opened bool
}

// noteSaved notes that a file was saved. As long as nobody else changes it, saving the same branches there again needs no force.
func (s *Saver) noteSaved(path string, only int) {
	if info, err := os.Stat(path); err == nil {
		s.known = append(s.known, knownFile{FileInfo: info, only: only})
	}
}

func (s *Saver) owns(path string, only int) bool {
	return s.knows(path, func(f knownFile) bool { return !f.opened && f.only == only })
}

// knows reports whether the file at a path is a known one that fits, and nobody has changed it.
func (s *Saver) knows(path string, fits func(knownFile) bool) bool {
	now, err := os.Stat(path)
	return err == nil && slices.ContainsFunc(s.known, func(f knownFile) bool { return sameState(f.FileInfo, now) && fits(f) })
}

// Redacts reports whether its files lack some of what the clients wrote.
func (s *Saver) Redacts() bool {
	return s.payload != recorder.Payload{} || s.Opened.File != nil && s.Opened.File.Header.Payload != ""
}

// Allowed implements kept.Source.
func (s *Saver) Allowed(work save.Investigation) save.Investigation {
	if s.Redacts() {
		return work.Redacted()
	}
	return work
}

// Origin implements kept.Source.
func (s *Saver) Origin(b save.Branch) save.Options {
	if s.Opened.Run != nil && window.RunOf(b.Run.Timeline()) == s.Opened.Run {
		return save.Options{Header: s.Opened.Header(), Original: s.Opened.File, Partial: !s.Opened.Loading().Complete}
	}
	header := s.Header
	if s.isStored(b) { // the same build has recorded it
		header = s.Opened.Header()
	}
	isUnconfirmed := s.Opened.File != nil && window.RunOf(b.Run.Timeline()).Cluster() == nil // this build has not repeated it
	if isUnconfirmed {
		header.Versions = s.Opened.File.Header.Versions
	}
	if options, ok := b.Run.Timeline().Options(); ok { // branches can have different seeds
		header.Seed = options.Seed
	}
	return save.Options{Header: header, Payload: s.payload}
}

// Options implements kept.Source. It reads all events of the other branches.
func (s *Saver) Options(work save.Investigation) save.Options {
	work = s.withJournals(work)
	opt := s.Origin(work.Main())
	opt.Investigation = work
	return opt
}

// withJournals returns what a file gets of an investigation.
func (s *Saver) withJournals(work save.Investigation) save.Investigation {
	work = s.Allowed(work).Clone()
	for i, b := range work.Branches {
		if b.Number != work.Recorded && b.HasRun() {
			work.Branches[i].Journal = journalText(b.Run)
		}
	}
	return work
}

// Share returns the line that opens a moment. Not every terminal has a clipboard, so ListSaved repeats it.
func (p *Pool) Share(ctx context.Context, at replay.View, noted ...notes.Note) (string, error) {
	p.busy.Lock()
	defer p.busy.Unlock()
	line, err := p.opt.Origin.Share(ctx, at, noted...)
	err = WithEarlier(err, "Or share the part before that. To go there, type: goto event")
	if err != nil {
		return "", plainError(fmt.Errorf("share: %w", err))
	}
	p.saved(p.payloadWarning("The line") + "To open " + human.Instant(at.Now()) + " of this run on any computer, type:\n" + line)
	return line, nil
}

// payloadWarning returns a line that says that something has the keys and values, or "" if the user does not mind.
func (s *Saver) payloadWarning(what string) string {
	if !s.Redacts() {
		return ""
	}
	return what + " has keys and values, despite --payload.\n"
}

// noteOverwritten says what became of an overwritten file, both in the cockpit and after it.
func (s *Saver) noteOverwritten(text string) {
	s.remarks = append(s.remarks, text)
	s.saved(text + ".")
}

// nameLost has ListSaved name the notes and branches that end with the cockpit.
func (s *Saver) nameLost(why string, lost save.Inventory) {
	if lost.Empty() {
		return
	}
	s.busy.Lock()
	defer s.busy.Unlock()
	s.saved(fmt.Sprintf("%s: %s.", why, lost))
}
