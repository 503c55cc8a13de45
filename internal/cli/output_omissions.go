package cli

import (
	"io"
	"strings"

	"raftscope/internal/explain/omission"
	"raftscope/internal/sidejobs/join"
	"raftscope/replay"
	"raftscope/replay/window"
)

// omissions completes what a reader has found in the events with all else that is known about the input. j is nil unless the run is
// from real servers.
func (in *runFiles) omissions(read omission.Input, j *replay.Join) omission.List {
	read.DamagedServer = join.HasDamage(j)
	read.DamagedTrace = in.hasDamagedTrace
	read.DamagedArchive = in.isPartial
	read.IsAltered = in.isAltered
	if file, saved := in.readInvestigation(io.Discard); file != nil {
		read = read.WithBranches(saved)
		read.UnreadableBranches = file.Unreadable != nil
	}
	return read.Omissions()
}

// omissions returns what a result about an open run does not cover. The run must be at its moment.
func (r *loadedRun) omissions() omission.List { return r.in.omissions(r.input(), r.timeline.Join()) }

// input returns what opening a run has shown about its files.
func (r *loadedRun) input() omission.Input {
	read := omission.Loaded(r.progress)
	read.IsEmpty = r.run.Last().Events == 0
	read.Contradicts = r.timeline.Damage().Events > 0

	// A reader of the events skips the other frames. A query of one moment skips most of a large file too. But it verifies each
	// frame that it uses, so damage elsewhere cannot change its answer.
	looksAtAllFrames := r.isVerified || r.progress.Size <= window.VerifiedMax
	if r.in.file != "" && looksAtAllFrames && !read.IsDamaged {
		file, err := r.in.heldFile()
		read.IsDamaged = err != nil || !file.Intact()
	}
	return read
}

// input returns what a stream of some events has shown about its files.
func (got streamedFiles) input(events uint64) omission.Input {
	read := omission.Input{IsUnclosed: !got.complete, IsEmpty: events == 0}
	for _, d := range got.damage {
		read.IsCut = read.IsCut || d.isCut
		read.IsDamaged = read.IsDamaged || !d.isCut
	}
	return read
}

// writeOmissions prints omissions below a result for people.
func writeOmissions(w io.Writer, all omission.List) error {
	var b strings.Builder
	for _, text := range all.Texts() {
		b.WriteString(text + "\n")
	}
	return emit(w, b.String())
}

// sayOmissions is writeOmissions for a result that is for programs, and has no place for them. They go to standard error.
func (r *loadedRun) sayOmissions(all omission.List) {
	if r.isOnlyUnclosed() { // opening it has said that
		all = all.Without(omission.Cut)
	}
	for _, text := range all.Texts() {
		say(r.warn, "%s: %s", r.in, text)
	}
}
