package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/sidejobs/export"
	"raftscope/internal/sidejobs/export/otlp"
	"raftscope/sm"
)

func exportOTLP(ctx context.Context, j *exportJob) (next string, err error) {
	switch {
	case j.toAddress():
		return j.sendSpans(ctx)
	case regexp.MustCompile(`^[^/\\]*:(\d+|[^/\\]*@[^/\\]*)(/|$)`).MatchString(j.output): // host:4318, or user:password@host
		return "", errors.New("--output looks like an address without http:// or https://, expected one like http://localhost:4318")
	}
	return j.writeSpans(ctx)
}

func (j *exportJob) writeSpans(ctx context.Context) (next string, err error) {
	isJSON := j.output == input.Stdin || slices.Contains([]string{".json", ".jsonl", ".ndjson"}, strings.ToLower(filepath.Ext(j.output)))
	var run *runOutline
	err = j.toFile(ctx, func(w io.Writer) (err error) {
		if run, err = j.outline(ctx); err != nil {
			return err
		}
		return j.stream(ctx, otlp.New(otlp.Options{JSON: isJSON, Start: run.start, Digest: run.digest}, func(b otlp.Batch) error {
			_, err := w.Write(b.Body)
			return err
		}))
	})
	switch {
	case err != nil:
		return "", err
	case isJSON:
		return "To look at it, upload it on Jaeger's search page.", nil
	}
	return "It is OTLP in protobuf. For JSON, which Jaeger can open, choose a name that ends in .json.", nil
}

func (j *exportJob) sendSpans(ctx context.Context) (next string, err error) {
	headers, err := otlp.HeadersFrom(os.Getenv)
	if err != nil {
		return "", err
	}
	to, err := otlp.NewClient(j.output, headers)
	if err != nil {
		return "", fmt.Errorf("--output: %w", err)
	}
	defer to.Close()
	run, err := j.outline(ctx)
	if err != nil {
		return "", err
	}
	w := otlp.New(otlp.Options{Start: run.start, Digest: run.digest}, func(b otlp.Batch) error { return to.Send(ctx, b) })
	err = j.stream(ctx, w)
	got := to.Receipt()
	switch {
	case errors.Is(err, context.Canceled):
		say(j.s.err, "stopped sending to %s. %s", to, got)
		return "", err
	case err != nil:
		return "", fmt.Errorf("send to %s: %w. %s", to, err, got)
	case got.Rejected > 0:
		return "", fmt.Errorf("send to %s: %s", to, got)
	case got.Message != "":
		say(j.s.err, "the collector warns: %s", got.Message)
	}
	return fmt.Sprintf("Sent %s to %s.\nSearch for raftscope.run=%s. %s", human.Plural(got.Delivered, "span"), to, w.RunID(), run.timeRangeHint(time.Now())), nil
}

// runOutline is what OTLP must know about a run before the first span. It is an export.Writer.
type runOutline struct {
	start  time.Time // the date of time 0
	last   sm.Time
	digest sm.Digest
}

// outline reads the whole run once. So nothing is sent if the recording turns out to be unreadable.
func (j *exportJob) outline(ctx context.Context) (*runOutline, error) {
	run := &runOutline{}
	if _, err := j.read(ctx, &exportSink{to: run}); err != nil {
		return nil, err
	}
	if j.endNow {
		run.start = time.Now().Add(-time.Duration(run.last))
	}
	return run, nil
}

func (r *runOutline) Begin(run export.Run) error {
	if r.start = run.Header.Start; r.start.Unix() < 0 { // OTLP has no earlier times
		r.start = time.Unix(0, 0)
	}
	return nil
}

func (r *runOutline) Event(e export.Event) error {
	r.digest.Add(e.Event)
	r.last = max(r.last, e.At)
	return nil
}

func (*runOutline) Machine(*export.Machine) error { return nil }
func (*runOutline) End(export.Ending) error       { return nil }

// timeRangeHint says where on the time axis to look for the spans. Jaeger and Grafana search the last hour by default.
func (r *runOutline) timeRangeHint(now time.Time) string {
	const advice = "To move them to the present, add --end-now."
	end := r.start.Add(time.Duration(r.last))
	switch {
	case end.After(now.Add(time.Minute)):
		return fmt.Sprintf("The spans reach into the future, until %s UTC, where back ends hide or drop them. %s", end.UTC().Format(time.DateTime), advice)
	case r.start.Before(now.Add(-time.Hour)) && end.Before(now.Add(-time.Minute)):
		return fmt.Sprintf("The spans begin at %s UTC, and back ends hide or drop old ones. %s", r.start.UTC().Format(time.DateTime), advice)
	}
	return fmt.Sprintf("The spans begin at %s UTC.", r.start.UTC().Format(time.DateTime))
}
