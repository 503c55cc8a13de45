package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"raftscope/engine"
	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/omission"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/load"
	"raftscope/replay/save"
	"raftscope/sm"
)

// mergeJSON is the output of `merge --json`. Fields never change their meaning. New ones may be added.
type mergeJSON struct {
	File   string       `json:"file"`
	Events uint64       `json:"events"`
	Last   sm.Time      `json:"last"` // time of the last event, ns
	Fits   bool         `json:"fits"` // load.Open can keep it in memory
	Join   *replay.Join `json:"join"`

	Omissions omission.List `json:"omissions,omitempty"`
}

func newMerge(s streams) *cobra.Command {
	var cut cutFlags
	var to string
	var force, asJSON bool
	c := &cobra.Command{
		Use:   "merge [flags] FILE... -o FILE",
		Short: "Join the recordings of your servers into one recording",
		Long: "Join the recordings of your servers into one recording, and print how exact\n" +
			"their clocks are and what is missing. FILE is a server's recording, or a\n" +
			"directory of them.\n\n" +
			"The other commands join these files too, and cache long ones. A merged\n" +
			"recording is one file to send, and can have notes. To keep only the time that\n" +
			"matters, add --from and --to.",
		Example: "  raftscope merge n1.rsc n2.rsc n3.rsc -o all.rsc\n" +
			"  raftscope merge recordings/ --from -5m -o last.rsc\n" +
			"  raftscope merge recordings/ --from 16:35 --to 16:42 -o outage.rsc",
		Args: someFiles,
		RunE: func(c *cobra.Command, args []string) error {
			if to == "" {
				return misusef("missing -o FILE: where to write the recording")
			}
			return withCleanup(c, s, func() error {
				in, err := s.findMerged(c.Context(), args, cut, to)
				if err != nil {
					return err
				}
				got, err := merge(c.Context(), in.source(false, s.err), in.isPartial, to, force, s.err)
				if err != nil {
					return err
				}
				got.Omissions = in.omissions(omission.Input{}, got.Join)
				warnOfJoin(s.err, got.Join)
				return writeResult(s.out, got, asJSON)
			})
		},
		ValidArgsFunction: completeRecordings,
	}
	addOutput(c, &to, &force, "recording", "rsc")
	cut.add(c)
	addJSON(c, &asJSON)
	return c
}

// findMerged is findInput. It fails if there is nothing to merge, or if the result would replace what only a server can write.
func (s streams) findMerged(ctx context.Context, args []string, cut cutFlags, to string) (*runFiles, error) {
	all, err := s.files.All(ctx, args, input.Runs...)
	if err != nil {
		return nil, err
	}
	switch first := all[0]; {
	case first.Kind == input.Trace:
		return nil, fmt.Errorf("merge is for the recordings of servers. For traces, type: raftscope import dqlite %s -o %s", input.Words(args...), human.ShellWord(to))
	case first.Kind == input.Recording && len(all) == 1:
		return nil, fmt.Errorf("%s. That is already a whole run, so there is nothing to merge. %s", first.Is(), s.files.Advice(first))
	case first.Kind != input.ServerRecording && first.Kind != input.Recording:
		if err := s.files.Refusal("the recordings of servers", all...); err != nil {
			return nil, err
		}
	}
	in, err := s.runOf(ctx, all, cut)
	switch {
	case err != nil:
		return nil, err
	case in.servers == nil:
		return nil, cmp.Or(checkRun(in.file), fmt.Errorf("%s is no recording of a server", in))
	case input.IsServer(to) || fsutil.Overwrites(to, args...):
		return nil, fmt.Errorf("--output: %s is the recording of a server, expected another file", to)
	}
	return in, s.checkNotOriginal("output", to)
}

// merge writes a joined run as a recording. If it fails, it leaves no file.
func merge(ctx context.Context, src load.Source, isPartial bool, to string, force bool, warn io.Writer) (*mergeJSON, error) {
	m := &mergeSink{got: mergeJSON{File: to}, isPartial: isPartial}
	var unread error
	err := writeOutput(ctx, warn, to, force, func(name string) error {
		m.name = name
		unread = src.Read(ctx, m)
		if err := m.close(); err != nil {
			unread = nil // it only stopped because of this
			return err
		}
		return unread
	})
	switch {
	case unread != nil:
		return nil, unread // it already names the files
	case err != nil:
		return nil, outputError(to, err)
	}
	m.got.Join, m.got.Fits = m.facts.Join(), m.out.Memory() <= load.MemoryMax
	return &m.got, nil
}

// mergeSink is the load.Sink that writes a recording.
type mergeSink struct {
	headlessSink
	name  string
	kinds []sm.KindSpec
	file  *recorder.File // nil before the first events, because the header needs their date
	out   *save.Writer
	err   error // of creating the file
	facts replay.JoinReader
	got   mergeJSON

	isPartial bool // see input.Input. The events say it if a file is damaged
}

// AddKinds implements load.Sink.
func (m *mergeSink) AddKinds(kinds []sm.KindSpec) error {
	m.kinds = kinds
	return nil
}

// Take implements load.Sink.
func (m *mergeSink) Take(events []sm.Event) error {
	if len(events) == 0 {
		return nil
	}
	for i := range events {
		m.facts.Take(&events[i])
	}
	m.got.Events, m.got.Last = m.got.Events+uint64(len(events)), events[len(events)-1].At
	if m.file == nil {
		if m.file, m.err = recorder.Create(m.name, recorder.FileOptions{Header: joinedHeader(m.facts.Join())}); m.err != nil {
			return m.err
		}
		m.file.WriteKinds(m.kinds) // the file keeps its error
		m.out = save.NewWriter(m.file)
	}
	return m.out.Take(events)
}

// madeHeader returns the header of a recording that is made from a source, and not by a simulated cluster.
func madeHeader(source string, start time.Time) recorder.Header {
	return recorder.Header{Start: start, Versions: map[string]string{"raftscope": engine.Versions()["raftscope"], sourceKey: source}}
}

func joinedHeader(j *replay.Join) recorder.Header { return madeHeader(sourceServers, j.Start) }

// close completes the recording, and returns why it could not be written.
func (m *mergeSink) close() error {
	if m.file == nil {
		return m.err
	}
	return m.file.CloseAs(recorder.Ending{Complete: true, Damaged: m.isPartial})
}

// write prints the result for people.
func (got *mergeJSON) write(w io.Writer) error {
	next := human.Advice("To look at it, type: raftscope replay ") + human.ShellWord(got.File)
	_, err := fmt.Fprintf(w, "%s\nMerged %s. %s\n", narrate.JoinSummary(got.Join, got.Last), human.Plural(got.Events, "event"), next)
	return cmp.Or(err, writeOmissions(w, got.Omissions))
}
