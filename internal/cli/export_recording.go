package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/sidejobs/export"
	"raftscope/internal/sidejobs/join"
	"raftscope/recorder/strip/clip"
	"raftscope/replay/notes"
	"raftscope/replay/save"
)

func exportRecording(ctx context.Context, j *exportJob) (next string, err error) {
	_, limited := limitOf(j.payload)
	switch {
	case j.in.cutsLater() && j.in.cut.from.text != "":
		return "", errors.New("--from: a recording needs the beginning of its run, expected only --to, or another format")
	case input.IsServer(j.output):
		return "", fmt.Errorf("--output: %s is the recording of a server, expected another file", human.Clean(j.output))
	case limited && len(j.in.servers) == 1 && j.in.cluster == nil && !j.in.cut.given():
		err = j.toFile(ctx, func(w io.Writer) error { return j.stripServer(ctx, w) })
		return "It is still a server's recording, so it joins with those of the others.", err
	case j.output == input.Stdin:
		err = j.toFile(ctx, func(w io.Writer) error {
			return j.withCopy(ctx, func(path string) error { return copyFile(w, path) })
		})
	default:
		err = j.toPath(ctx, func(name string) error { return j.copyRun(ctx, name) })
	}
	return human.Advice("To look at it, type: raftscope replay ") + human.ShellWord(j.output), err
}

// copyRun writes the run as a new recording. It fails like stream.
func (j *exportJob) copyRun(ctx context.Context, path string) error {
	work, err := j.investigation(ctx)
	if err != nil {
		return err
	}
	to := &export.RecordingWriter{Path: path}
	if len(work.Branches) > 0 {
		to.Attach = func(w *save.Writer) error { return w.Attach(ctx, work) }
	}
	defer to.Close()
	return j.stream(ctx, to)
}

// investigation returns what a copy gets besides its events. The other branches need all of the payload and all of the run.
func (j *exportJob) investigation(ctx context.Context) (save.Investigation, error) {
	file, work := j.in.readInvestigation(j.s.err)
	_, limited := limitOf(j.payload)
	if file != nil && !limited && !j.in.cutsLater() {
		return j.allBranches(file)
	}
	if len(work.Branches) == 0 {
		return work, nil
	}
	sayOnlyRecorded(j.s.err, work)
	withSlides := work.Main().Notes
	if work = work.Redacted(); !limited {
		work.Branches[0].Notes = withSlides.Detached()
	}
	if main := &work.Branches[0]; j.in.cutsLater() {
		r, err := j.readPart(ctx)
		if err != nil {
			return work, err
		}
		main.End, main.Cursor = notes.MomentOf(r.view), nil
		main.Notes = notesUntil(j.s.err, main.Notes, main.End)
	}
	return work, nil
}

// allBranches returns all that is intact of a file's investigation, and names the branches that only keep their notes.
func (j *exportJob) allBranches(file *save.File) (save.Investigation, error) {
	if err := file.ReadBranches(); err != nil {
		return save.Investigation{}, fmt.Errorf("%s: cannot read its branches: %w", j.in, err)
	}

	for _, b := range file.Investigation.Branches {
		if !b.HasEvents() && b.Journal == nil {
			say(j.s.err, "%s: branch %d has no intact events or commands, so the copy only has its notes", j.in, b.Number)
		}
	}
	return file.Investigation, nil
}

// withCopy calls use with a temporary recording of the run.
func (j *exportJob) withCopy(ctx context.Context, use func(path string) error) error {
	folder, err := os.MkdirTemp("", "raftscope-export-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(folder)
	path := filepath.Join(folder, "run"+input.RecordingEnd)
	if err := j.copyRun(ctx, path); err != nil {
		return err
	}
	return use(path)
}

func copyFile(w io.Writer, path string) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	_, err = io.Copy(w, file)
	return asWriteError(err)
}

// stripServer strips the recording of one server without joining it.
func (j *exportJob) stripServer(ctx context.Context, w io.Writer) error {
	bytes, _ := limitOf(j.payload)
	records, damaged, err := join.Strip(ctx, markedWriter{w}, j.in.servers[0], clip.Limit(bytes))
	switch j.events = records; {
	case err != nil:
		return err
	case records == 0:
		return j.noEvents(damaged)
	case damaged:
		advise(j.s.err, "raftscope: %s: the recording is damaged, so calls are missing. For details, type: raftscope info %s\n", j.in, j.in.shellArgs())
	}
	return nil
}

// markedWriter returns its errors as a *writeError.
type markedWriter struct{ io.Writer }

func (w markedWriter) Write(b []byte) (int, error) {
	n, err := w.Writer.Write(b)
	return n, asWriteError(err)
}
