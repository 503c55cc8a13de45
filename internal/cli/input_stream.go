package cli

import (
	"context"
	"fmt"
	"io"
	"os"
	"slices"

	"raftscope/recorder"
	"raftscope/replay/frames"
	"raftscope/replay/load"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/sm"
)

// streamedFiles describes the files of a run that has been streamed. For the recordings of servers, the events describe them instead.
type streamedFiles struct {
	header   recorder.Header
	size     int64 // in bytes
	frames   int
	digest   sm.Digest // zero unless the recording has its own
	complete bool
	end      sm.Time // of the run; zero unless the recording states it
	damage   []damageJSON
	lost     uint64 // events
}

// stream gives a run to a sink, and keeps none of it. It shows the progress of a long join on a terminal.
func (in *runFiles) stream(ctx context.Context, to load.Sink, terminal io.Writer) (streamedFiles, error) {
	if in.servers == nil && in.traces == nil {
		file, err := in.heldFile()
		if err != nil {
			return streamedFiles{}, err
		}
		return streamRecording(ctx, file, to, !in.cutsLater())
	}
	got := streamedFiles{header: recorder.Header{Versions: map[string]string{}}, complete: true, damage: []damageJSON{}}
	for _, path := range slices.Concat(in.servers, in.traces) {
		if info, err := os.Stat(path); err == nil {
			got.size += info.Size()
		}
	}
	if in.traces != nil {
		var err error
		traces := in.traceSource(terminal)
		if got.header, err = traces.Header(ctx); err != nil {
			return got, err
		}
		return got, window.IgnoreEnough(traces.Read(ctx, to))
	}
	if cached, err := window.OpenFile(in.joinedBefore()); err == nil {
		defer cached.Close()
		shown, erase := showProgress(terminal, "reading "+in.title(), to)
		defer erase()
		_, err := streamRecording(ctx, cached, shown, !in.cutsLater())
		return got, err
	}
	return got, in.source(false, terminal).Read(ctx, to)
}

// streamRecording is window.File.Stream, and describes the file.
func streamRecording(ctx context.Context, held *window.File, to load.Sink, whole bool) (streamedFiles, error) {
	file, err := held.Stream(ctx, to, whole)
	if err != nil {
		return streamedFiles{}, fmt.Errorf("read %s: %w", held.Path(), err)
	}
	got := streamedFiles{header: file.Header(), size: file.Size(), frames: file.Frames(), complete: file.Complete(), end: file.End(), lost: file.Lost(), damage: []damageJSON{}}
	if digest, ok := file.Digest(); ok {
		got.digest = digest
	}
	for _, d := range slices.Concat(file.Damage(), investigationDamage(held)) {
		got.damage = append(got.damage, damageJSON{Offset: d.Offset, Lost: d.Lost, What: d.Error(), isCut: d.Cut})
	}
	attached := file.Attachments()
	hasUnreadFrames := len(attached.Windows)+len(attached.Investigation) > 0
	if whole && hasUnreadFrames && len(got.damage) == 0 && !held.Intact() {
		got.damage = append(got.damage, damageJSON{What: "recording damaged outside of its events: a checksum differs"})
	}
	return got, nil
}

// investigationDamage returns the damage in the notes and branches of a recording.
func investigationDamage(held *window.File) []frames.Damage {
	file, err := save.Of(held)
	if err != nil {
		return nil
	}
	return file.Damage()
}
