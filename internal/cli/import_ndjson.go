package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"

	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/sidejobs/export/ndjson"
)

// importNDJSON writes a recording with the lines of a file, and warns of what is odd about them. If it fails, it leaves no file.
func importNDJSON(ctx context.Context, s streams, path, to string, force bool) (got ndjson.Summary, err error) {
	in, err := findImported(ctx, s, path, input.NDJSON, anExport, to)
	if err != nil {
		return got, err
	}
	name, err := s.files.Only(in)
	if err != nil {
		return got, err
	}
	return saveNDJSON(ctx, s, in, name, to, force)
}

const anExport = "an export in NDJSON"

// saveNDJSON is importNDJSON for one of the files of an input.
func saveNDJSON(ctx context.Context, s streams, in input.Input, name, to string, force bool) (got ndjson.Summary, err error) {
	file, err := s.files.Open(in, name)
	if err != nil {
		return got, err
	}
	defer file.Close()
	err = writeOutput(ctx, s.err, to, force, func(part string) error {
		r, err := ndjson.NewReader(input.Cancelable(ctx, file))
		if err == nil {
			err = ndjson.Save(part, r)
			got = r.Summary()
		}
		return cmp.Or(err, ctx.Err()) // Ctrl-C also ends the program that feeds a pipe, which then looks complete
	})
	switch wrong, unread := errors.AsType[*ndjson.Error](err); {
	case unread && (in.Kind == input.Log || in.Kind == input.Trace):
		return got, s.files.Refusal(anExport, in)
	case unread:
		return got, fmt.Errorf("%s:%d: %w", name, wrong.Line, wrong.Err)
	case err != nil:
		return got, outputError(to, err)
	}
	warnOfLines(s.err, human.Clean(name), got)
	return got, nil
}

func warnOfLines(w io.Writer, name string, got ndjson.Summary) {
	warn := func(p ndjson.Problem, unit, format string, args ...any) {
		if p.Count > 0 {
			say(w, "%s:%d: %s (%s in all)", name, p.Line, fmt.Sprintf(format, args...), human.Plural(p.Count, unit))
		}
	}
	warn(got.Cleaned, "line", "control characters were removed")
	warn(got.Missing, "event", "seq skips numbers, so the recording counts as damaged")
	warn(got.Refused, "event", "%s, so most commands leave the event out", got.Refused.Why)
	warn(got.Misfits, "event", "%s, so the recording counts as damaged", got.Misfits.Why)
	if got.Changed {
		say(w, "%s: the events are not those of the export, so the recording has a new digest", name)
	}
}
