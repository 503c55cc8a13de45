package debugger

import (
	"context"
	"crypto/sha256"
	"os"
	"slices"

	"raftscope/replay/notes"
	"raftscope/replay/save"
	"raftscope/replay/window"
)

// Nothing remembers that work is saved, because a file can be replaced, cut or damaged at any time. The debugger only remembers
// where to look, and a SaveCheck reads these files. It decodes them unless their bytes have a receipt.

// SaveCheck finds out what files have of an investigation. It can run on any goroutine.
type SaveCheck struct {
	saver    *Saver // nil: nothing can be saved
	work     save.Investigation
	branches []checkedBranch
	given    notes.List
}

// checkedBranch is a branch at the start of a SaveCheck.
type checkedBranch struct {
	branch         *Branch // only for its identity, because its fields can change meanwhile
	stored         save.Branch
	savedScenarios []savedScenario
	recorded       bool            // according to its last report
	record         *branchRecorder // may be nil
	recordedIn     string
}

// SaveStatus is the result of a SaveCheck. Its methods are for the goroutine that owns the Debugger.
type SaveStatus struct {
	events   map[*Branch]int
	opened   map[*Branch]bool // it comes from an unchanged file, also the events that are read after the check
	recorded map[*Branch]bool // its events and notes are going into an intact recording
	unmarked map[*Branch]bool // a scenario with its marks is gone
	notes    notes.List       // that are in a file, or need none
	outdated bool             // the newest file has notes that the user has removed
}

// CheckFiles returns the check for the investigation as it is now.
func (d *Debugger) CheckFiles() SaveCheck {
	c := SaveCheck{saver: d.saver, work: d.Snapshot(), given: d.givenNotes}
	if d.saver != nil {
		d.saver.work.take(c.work)
	}

	for _, b := range d.branches {
		c.branches = append(c.branches, checkedBranch{
			branch: b, stored: c.work.Branch(b.number), savedScenarios: b.savedScenarios,
			recorded: b.report.Recorded(), record: recordingOf(b.process), recordedIn: b.report.Recording,
		})
	}
	return c
}

// quickBytes is the size of files that are read in about a tenth of a second.
const quickBytes = 2 << 20

// IsQuick reports whether the check is too short to need the background.
func (c SaveCheck) IsQuick() bool {
	if c.saver == nil {
		return true
	}

	paths := c.saver.work.files()
	if opened := c.saver.Opened.File; opened != nil && len(c.wanted()) > 0 {
		paths = append(paths, opened.Path)
	}
	for _, b := range c.branches {
		paths = append(paths, b.recordedIn)
	}

	var bytes int64
	for _, path := range paths {
		if info, err := os.Stat(path); err == nil {
			bytes += info.Size()
		}
	}
	return bytes <= quickBytes
}

// wanted returns the branches whose events must be looked for. A recording is in the files that it was read from, unless these
// have changed.
func (c SaveCheck) wanted() (all []save.Branch) {
	isUnchanged := !c.saver.openedHasReceipt && c.saver.openedIsUnchanged() // a receipt is the better proof
	for _, b := range c.branches {
		if !b.stored.Recording || !isUnchanged {
			all = append(all, b.stored)
		}
	}
	return all
}

// Run reads the files. If ctx ends, what it has not found counts as unsaved.
func (c SaveCheck) Run(ctx context.Context) SaveStatus {
	s := SaveStatus{events: map[*Branch]int{}, opened: map[*Branch]bool{}, recorded: map[*Branch]bool{}, unmarked: map[*Branch]bool{}, notes: c.given}
	if c.saver == nil {
		s.notes = c.work.Notes()
		for _, b := range c.branches {
			s.recorded[b.branch] = true
		}
		return s
	}

	wanted := c.wanted()
	found := c.saver.search(ctx, wanted)
	s.notes = s.notes.With(found.notes...)
	s.outdated = len(found.newest.Without(c.saver.work.removals().Notes...)) < len(found.newest)

	for _, b := range c.branches {
		last, isWanted := found.last[b.stored.Number]
		s.opened[b.branch] = !isWanted
		events, hasMarks := b.inSavedScenarios()
		s.events[b.branch] = max(events, b.eventsUpTo(last))
		s.unmarked[b.branch] = !hasMarks

		if b.recorded && (b.record == nil || b.record.isIntact()) {
			s.recorded[b.branch] = true
			s.notes = s.notes.With(b.stored.Notes...) // the recording gets them when it is closed
			s.outdated = false
		}
	}
	return s
}

// eventsUpTo counts the events of a branch up to a number.
func (b checkedBranch) eventsUpTo(last uint64) int {
	if !b.stored.HasRun() { // an unread one lacks none
		return int(last)
	}
	return b.stored.Run.Timeline().AtSeq(last).Events()
}

// savedScenario is a scenario that a branch was saved as.
type savedScenario struct {
	path          string
	sum           [sha256.Size]byte
	events, marks int  // how many it has
	amends        bool // it has all of the opened scenario
}

// sumOf returns the checksum of a file. That of a missing one is zero.
func sumOf(path string) (sum [sha256.Size]byte) {
	if text, err := os.ReadFile(path); err == nil {
		sum = sha256.Sum256(text)
	}
	return sum
}

// inSavedScenarios returns how many events of a branch its scenarios still have, and whether they have all marks that they had.
func (b checkedBranch) inSavedScenarios() (events int, hasMarks bool) {
	var marks, marksOnce int
	for _, s := range b.savedScenarios {
		marksOnce = max(marksOnce, s.marks)
		if sumOf(s.path) == s.sum {
			events = max(events, s.events)
			marks = max(marks, s.marks)
		}
	}
	return events, marks == marksOnce
}

// savedContents lists the events and notes that the cockpit's files contain.
type savedContents struct {
	last   map[int]uint64 // by the number of a wanted branch: see save.File.Has
	notes  notes.List
	newest notes.List // those of the file that was opened or saved last
}

// search looks for branches and notes in the opened file, the saved ones and some more. It skips what it cannot read.
func (s *Saver) search(ctx context.Context, wanted []save.Branch, more ...string) savedContents {
	all := savedContents{last: map[int]uint64{}}
	for _, b := range wanted {
		all.last[b.Number] = 0
	}

	paths := slices.Concat(more, s.work.files())
	payload := "" // of the cockpit's events
	if opened := s.Opened.File; opened != nil {
		paths = slices.Insert(paths, 0, opened.Path)
		payload = opened.Header.Payload
	}
	for _, path := range paths {
		file, err := save.Open(path)
		if err != nil {
			continue
		}
		defer file.Close() // there are only a few

		all.newest = file.Investigation.Notes()
		all.notes = all.notes.With(all.newest...)

		keepsEnough := file.Header.Payload == payload || payload == "" && file.Header.Payload == s.payload.String()
		if len(wanted) == 0 || !keepsEnough {
			continue
		}
		for i, last := range s.lookInto(ctx, file, wanted, payload) {
			all.last[wanted[i].Number] = max(all.last[wanted[i].Number], last)
		}
	}
	return all
}

// lookInto is save.File.Has. A receipt can only understate what a file has, and a needless question is better than a long wait.
func (s *Saver) lookInto(ctx context.Context, file *save.File, wanted []save.Branch, payload string) []uint64 {
	r := s.receipts.of(file)
	last, complete := r.has(wanted)
	if r != nil && (complete || file.Stat().Size() > quickBytes) {
		return last
	}

	last, _ = file.Has(ctx, wanted, payload)
	return last
}

// unsaved returns the notes and branches that are in none of the cockpit's files, and in none of some more.
func (s *Saver) unsaved(work save.Investigation, more ...string) save.Inventory {
	rest := work.Inventory()
	var wanted []save.Branch
	for _, b := range work.Branches {
		if isOwnWork(b) && len(rest.Branches) > 0 {
			wanted = append(wanted, b)
		}
	}

	in := s.search(context.Background(), wanted, more...)
	rest.Notes = rest.Notes.Without(in.notes...)
	rest.Branches = slices.DeleteFunc(rest.Branches, func(number int) bool {
		last, isWanted := in.last[number]
		return !isWanted || last == work.Branch(number).End.Seq
	})
	return rest
}

// isOwnWork reports whether a branch has events that the cockpit has not read from a recording.
func isOwnWork(b save.Branch) bool { return b.HasEvents() && !b.Recording && !b.Empty() }

// Events returns how many of a branch's first events need no saving.
func (s SaveStatus) Events(b *Branch) int {
	if s.opened[b] {
		return b.Events()
	}

	own := max(b.given, s.events[b])
	if b.parent == nil {
		return own
	}
	return max(own, min(s.Events(b.parent), b.shared))
}

// Recorded reports whether all that happens in a branch goes into a file, or cannot be saved anyway.
func (s SaveStatus) Recorded(b *Branch) bool { return s.recorded[b] }

// LacksEvents reports whether a branch has events of its own that are in no file.
func (s SaveStatus) LacksEvents(b *Branch) bool {
	return !s.recorded[b] && !s.opened[b] && !b.empty() && b.Events() > s.Events(b)
}

// LacksActions is LacksEvents, but letting time pass does not count.
func (s SaveStatus) LacksActions(b *Branch) bool {
	if b.Unread() {
		return s.LacksEvents(b)
	}
	return slices.ContainsFunc(b.commands(s.Events(b), b.run.Events()), func(c window.CommandEvent) bool {
		_, acts := b.action(c)
		return acts
	})
}

// LacksMarks reports whether a branch has marks that are in no scenario.
func (s SaveStatus) LacksMarks(b *Branch) bool { return b.newMarks > 0 || s.unmarked[b] }

// LacksNotes reports whether one of some notes is in no file.
func (s SaveStatus) LacksNotes(some notes.List) bool { return len(some.Without(s.notes...)) > 0 }

// HasRemovedNotes reports whether the user has deleted or edited a note of the newest file.
func (s SaveStatus) HasRemovedNotes() bool { return s.outdated }

// savedRecording is the newest recording that a branch was saved as.
type savedRecording struct {
	path   string
	events int
}

// rememberRecordings tells the branches about their new files. A file is the recording of only one branch.
func (d *Debugger) rememberRecordings(all []branchSave) {
	for _, s := range all {
		if s.savedScenario {
			continue
		}

		for _, b := range d.branches {
			if b.savedRecording.path == s.path {
				b.savedRecording = savedRecording{}
			}
		}
		s.branch.savedRecording = savedRecording{s.path, s.events}
	}
}

// File returns a file into which the whole branch was recorded or saved, or "" if there is none. It only serves to name the run,
// because it does not read the file: see CheckFiles.
func (b *Branch) File() string {
	var path string
	switch {
	case b.report.Recorded():
		path = b.report.Recording
	case b.savedRecording.events == b.Run().Events():
		path = b.savedRecording.path
	}

	if _, err := os.Stat(path); err != nil {
		return ""
	}
	return path
}
