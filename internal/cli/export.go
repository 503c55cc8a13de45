package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/explain/omission"
	"raftscope/internal/sidejobs/export"
	"raftscope/recorder"
	"raftscope/recorder/strip"
	"raftscope/recorder/strip/clip"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// exportFormat is a format that export can write.
type exportFormat struct {
	name    string
	about   string // one line of the help
	example string // a value for --output
	run     exportFunc
}

// exportFunc exports, and returns a sentence that says how to open the result.
type exportFunc func(context.Context, *exportJob) (next string, err error)

// onlyEvents makes a format that has no place for notes and branches name them.
func onlyEvents(run exportFunc) exportFunc {
	return func(ctx context.Context, j *exportJob) (next string, err error) {
		if next, err = run(ctx, j); err == nil {
			_, saved := j.in.readInvestigation(j.s.err)
			sayLeftOut(j.s.err, saved.Beyond(nil), "To keep everything, export with --to recording.")
		}
		return next, err
	}
}

// wholeMachines is onlyEvents for a format with a span or a row for each machine. It also counts those that may lack their ends.
func wholeMachines(run exportFunc) exportFunc {
	return onlyEvents(func(ctx context.Context, j *exportJob) (next string, err error) {
		if next, err = run(ctx, j); err == nil && j.early > 0 {
			say(j.s.err, "too many operations ran at once, so the export shows %s as running without knowing their outcomes", human.Thousands(j.early))
		}
		return next, err
	})
}

func exportFormats() []exportFormat {
	return []exportFormat{
		{"perfetto", "a trace for Perfetto: nodes, tracks and arrows", "run.pftrace", wholeMachines(exportPerfetto)},
		{"otlp", "OpenTelemetry spans, as protobuf, as .json, or to an http(s) address", "run.json", wholeMachines(exportOTLP)},
		{"parquet", "a directory of tables, for DuckDB, ClickHouse or Spark", "tables", wholeMachines(parquetTables.export)},
		{"csv", "the same tables, for a spreadsheet or a script", "tables", wholeMachines(csvTables.export)},
		{ndjsonFormat, "a line of JSON per event, for jq. raftscope import reads it back", "run.ndjson", onlyEvents(exportNDJSON)},
		{"html", "one page that shows the run to somebody who has only a browser", "run.html", exportHTML},
		{"recording", "a copy for raftscope, to share it after --payload off", "copy.rsc", exportRecording},
	}
}

// exportJob is one use of the command export.
type exportJob struct {
	in      *runFiles
	output  string // as the user typed it
	force   bool
	endNow  bool
	payload recorder.Payload
	s       streams
	events  uint64     // how many were exported
	early   int        // see export.Exporter.Early
	part    *loadedRun // see readPart
}

// toAddress reports whether the output is a URL.
func (j *exportJob) toAddress() bool { return strings.Contains(j.output, "://") }

func newExport(s streams) *cobra.Command {
	job := exportJob{s: s}
	var cut cutFlags
	to := formatOrEnd{end: &cut.to}
	var names []string
	var list strings.Builder
	for _, f := range exportFormats() {
		names = append(names, f.name)
		fmt.Fprintf(&list, "  %-9s %s\n", f.name, f.about)
	}
	c := &cobra.Command{
		Use:   "export [flags] FILE... --to FORMAT -o OUT",
		Short: "Write a recording for Perfetto, a collector, SQL or a browser",
		Long:  "Write a recording in a format that other programs read. FORMAT is one of:\n" + list.String() + "\n" + filesHelp,
		Example: "  raftscope export run.rsc --to html -o run.html\n" +
			"  raftscope export run.rsc --to recording --payload off -o share.rsc\n" +
			"  raftscope export run.rsc --to otlp -o http://localhost:4318\n" +
			"  raftscope export recordings/ --to parquet -o tables --from 16:39 --to 16:45\n" +
			"  raftscope export run.rsc --to ndjson -o - | jq 'select(.type == \"failed\")'",
		Args: someFiles,
		RunE: func(c *cobra.Command, args []string) error {
			format, err := findFormat(to.format, names)
			if err == nil && job.output == "" {
				err = fmt.Errorf("missing -o OUT: where to write it, like -o %s", format.example)
			}
			if err == nil && job.toAddress() && format.name != "otlp" { // do not quote it, because it may have a password
				err = errors.New("--output: only --to otlp can send to an address, expected a path")
			}
			if err == nil && job.endNow && format.name != "otlp" {
				err = errors.New("--end-now only works with --to otlp")
			}
			if err != nil {
				return misuse(err)
			}
			if job.output == input.Stdin || job.toAddress() {
				warnUnused(c, "without a file to overwrite", "force")
			}
			return withCleanup(c, s, func() error {
				if job.in, err = s.findInput(c.Context(), args, cut); err != nil {
					return err
				}
				if _, limited := limitOf(job.payload); limited && input.IsLine(args[0]) {
					job.in.paths[0] = "shared-line" // an export has the name of its input, and this one has a digest
				}
				next, err := format.run(c.Context(), &job)
				if err != nil {
					return err
				}
				return job.sayDone(next)
			})
		},
		ValidArgsFunction: completeRecordings,
	}
	flags := c.Flags()
	flags.Var(&to, "to", "write this `FORMAT`. A second --to, with a time, ends the export there")
	cut.addFrom(c)
	flags.StringVarP(&job.output, "output", "o", "", "write to `OUT`. With -, write to standard output")
	addPayload(flags, &job.payload)
	flags.BoolVar(&job.force, "force", false, "overwrite OUT")
	flags.BoolVar(&job.endNow, "end-now", false, "with otlp, move all times so that the run ends now")
	offerValues(c, "to", names)
	return c
}

// sayDone prints the result, with what a redacted export can still reveal. If the export itself is on standard output, only that is said.
func (j *exportJob) sayDone(next string) error {
	var revealed string
	if _, limited := limitOf(j.payload); limited {
		revealed = "Not redacted: notes, marks, addresses, paths, names of nodes and tests, lengths, times, and which values are equal.\n"
	}
	if j.output == input.Stdin {
		return emit(j.s.err, revealed)
	}
	return emit(j.s.out, fmt.Sprintf("Exported %s. %s\n%s", human.Plural(j.events, "event"), next, revealed))
}

func findFormat(name string, names []string) (exportFormat, error) {
	for _, f := range exportFormats() {
		if f.name == name {
			return f, nil
		}
	}
	expected := human.OneOf(names)
	if name == "" {
		return exportFormat{}, errors.New("missing --to FORMAT: expected " + expected)
	}
	return exportFormat{}, fmt.Errorf("--to: unknown format %.40q, expected %s", name, expected)
}

// stream gives the whole run to a writer, and warns of what is missing from it. It returns errors of the writer as a *writeError.
// All others already name the file.
func (j *exportJob) stream(ctx context.Context, to export.Writer) error {
	sink := &exportSink{run: export.Run{Name: human.Clean(j.in.title())}, to: to}
	defer sink.close()
	got, err := j.read(ctx, sink)
	if failed, ok := errors.AsType[*writeError](err); ok {
		return failed
	} else if err != nil {
		return err
	}
	j.early = sink.exporter.Early()
	if j.events = sink.events; j.in.cutsLater() {
		j.part.sayOmissions(j.part.omissions().Without(omission.Branches))
		return nil
	}
	warnOfJoin(j.s.err, sink.facts.Join())
	for _, text := range sink.warnings {
		say(j.s.err, "warning: %s", text)
	}
	unread := j.in.omissions(got.input(sink.events), sink.facts.Join())
	for _, text := range unread.Without(omission.Branches).Texts() { // each format says itself which branches it keeps
		advise(j.s.err, "raftscope: %s: %s For details, type: raftscope info %s\n", j.in, text, j.in.shellArgs())
	}
	return nil
}

// read gives the input to the sink and ends it. It shows the progress on a terminal.
func (j *exportJob) read(ctx context.Context, sink *exportSink) (got streamedFiles, err error) {
	if bytes, limited := limitOf(j.payload); limited {
		sink.payload, sink.strip = j.payload, strip.New(clip.Limit(bytes))
	}
	shown, erase := showProgress(j.s.err, "exporting", sink)
	defer erase()
	isDamaged := false
	switch {
	case j.in.servers != nil:
		got, err = j.in.stream(ctx, shown, nil)
	case j.in.cutsLater():
		var r *loadedRun
		if r, err = j.readPart(ctx); err == nil {
			sink.run.Header, got.complete, got.end = r.header, r.progress.Complete, r.view.Now()
			read := r.input()
			isDamaged = read.IsDamaged || read.IsCut
			err = r.streamPart(ctx, shown)
		}
	case j.in.traces != nil:
		traces := j.in.traceSource(nil)
		traces.Warn = func(text string) { sink.warnings = append(sink.warnings, j.in.copies.Shown(text)) }
		if sink.run.Header, err = traces.Header(ctx); err == nil {
			got.complete, err = true, traces.Read(ctx, shown)
		}
	default:
		var file *window.File
		file, err = j.in.heldFile()
		if err == nil {
			sink.run.Header = file.Header()
			got, err = j.in.stream(ctx, shown, nil)
		}
	}
	if err == nil && sink.strip != nil {
		err = sink.take(sink.strip.Rest())
		got.digest = sink.digest // the original's would let a reader test guesses
	}
	if err != nil {
		return got, err
	}
	if sink.exporter == nil {
		return got, j.noEvents(len(got.damage) > 0)
	}
	isDamaged = isDamaged || len(got.damage) > 0 || j.in.isPartial || j.in.isAltered || j.in.hasDamagedTrace
	if err := sink.exporter.End(export.Ending{Complete: got.complete, Digest: got.digest, Lost: got.lost, Damaged: isDamaged, At: got.end}); err != nil {
		return got, asWriteError(err)
	}
	return got, ctx.Err() // an interrupt during the end must not leave a file either
}

func (j *exportJob) noEvents(damaged bool) error {
	if damaged {
		return fmt.Errorf("%s is damaged, and has no intact events to export. For details, type: raftscope info %s", j.in, j.in.shellArgs())
	}
	return fmt.Errorf("%s has no events to export", j.in)
}

// exportSink is the load.Sink that feeds an exporter.
type exportSink struct {
	warnings []string // about traces

	headlessSink
	run      export.Run
	to       export.Writer
	payload  recorder.Payload
	strip    *strip.Stripper // nil if all of the payload is kept
	digest   sm.Digest       // of the stripped events
	kinds    []sm.KindSpec
	facts    replay.JoinReader
	events   uint64
	exporter *export.Exporter // nil before the first events, because a joined run has its date in them
}

// AddKinds implements load.Sink.
func (s *exportSink) AddKinds(kinds []sm.KindSpec) error {
	s.kinds = append(s.kinds, kinds...)
	return nil
}

// Take implements load.Sink.
func (s *exportSink) Take(events []sm.Event) error {
	if s.strip != nil {
		events = s.strip.Strip(events)
	}
	return s.take(events)
}

func (s *exportSink) take(events []sm.Event) error {
	if len(events) == 0 {
		return nil
	}
	s.events += uint64(len(events))
	for i := range events {
		if s.strip != nil {
			s.digest.Add(&events[i])
		}
		s.facts.Take(&events[i])
		if start, ok := loggedStart(s.run.Header, &events[i]); ok {
			s.run.Header.Start = start
		}
	}
	if err := s.begin(); err != nil {
		return err
	}
	return asWriteError(s.exporter.Take(events))
}

// loggedStart returns the date of a run that is derived from server logs, if an event has it. The header only says when it was saved.
func loggedStart(h recorder.Header, e *sm.Event) (start time.Time, ok bool) {
	if e.Type != sm.Attributed || e.Key != catalog.AttrStart || h.Versions[sourceKey] != sourceLogs {
		return time.Time{}, false
	}
	start, err := time.Parse(time.RFC3339Nano, e.Text)
	return start.UTC(), err == nil
}

func (s *exportSink) close() {
	if s.exporter != nil {
		s.exporter.Close()
	}
}

func (s *exportSink) begin() error {
	if s.exporter != nil {
		return nil
	}
	if j := s.facts.Join(); j != nil && s.run.Header.Start.IsZero() {
		s.run.Header = joinedHeader(j)
	}
	if s.strip != nil {
		s.run.Header.Payload = lesser(s.run.Header.Payload, s.payload).String()
	}
	if len(s.kinds) == 0 { // they are in a damaged part
		s.kinds = engine.KindSpecs()
	}
	s.exporter = export.New(s.run, s.to)
	return s.exporter.AddKinds(s.kinds)
}

// lesser returns what is left of the payload in a header after a limit.
func lesser(stated string, limit recorder.Payload) recorder.Payload {
	before, _ := recorder.ParsePayload(stated) // a header without one has all of it
	kept, limited := limitOf(before)
	if now, _ := limitOf(limit); limited && kept < now {
		return before
	}
	return limit
}
