package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/omission"
	"raftscope/replay"
	"raftscope/sm"
)

// infoJSON is the output of `info --json`. Fields never change their meaning. New ones may
// be added.
type infoJSON struct {
	Format     uint16            `json:"format"` // version of the file format; 0 for the recordings of servers
	Size       int64             `json:"size"`   // bytes
	Start      time.Time         `json:"start"`  // when the run was recorded
	Seed       uint64            `json:"seed"`
	Complete   bool              `json:"complete"` // the recording was closed properly
	Frames     int               `json:"frames"`
	Events     uint64            `json:"events"`
	Machines   uint64            `json:"machines"`
	Links      uint64            `json:"links"`
	Attributes uint64            `json:"attributes"`
	Violations uint64            `json:"violations"`
	Last       sm.Time           `json:"last"` // virtual time of the last event, ns
	Ended      sm.Time           `json:"ended,omitempty"`
	Nodes      []string          `json:"nodes"`
	Digest     string            `json:"digest"` // of the whole run if the recording is complete, else of the intact events
	Damage     []damageJSON      `json:"damage"`
	Lost       uint64            `json:"lost"` // events known to be lost
	Payload    string            `json:"payload"`
	Versions   map[string]string `json:"versions"`
	WallClock  bool              `json:"wall_clock,omitempty"` // the embedded cluster ran with clock=wall
	Join       *replay.Join      `json:"join,omitempty"`       // if it comes from real servers

	Omissions omission.List `json:"omissions,omitempty"`
}

// damageJSON is one damaged part of a recording.
type damageJSON struct {
	Offset int64  `json:"offset"` // bytes from the beginning
	Lost   uint64 `json:"lost"`   // events known to be lost
	What   string `json:"what"`

	isCut bool
}

func newInfo(s streams) *cobra.Command {
	var cut cutFlags
	var asJSON bool
	c := &cobra.Command{
		Use:   "info [flags] FILE...",
		Short: "Print the facts about a recording: seed, size, nodes, damage",
		Long: "Print the facts about a recording: seed, size, nodes, damage. For real servers,\n" +
			"it also prints their clocks and what is missing.\n\n" + filesHelp,
		Example: "  raftscope info run.rsc\n" +
			"  raftscope info n1.rsc n2.rsc n3.rsc",
		Args: someFiles,
		RunE: func(c *cobra.Command, args []string) error {
			in, err := s.findInput(c.Context(), args, cut)
			if err != nil {
				return err
			}
			info, err := readInfo(c.Context(), in, s.err)
			if err != nil {
				return err
			}
			return writeResult(s.out, info, asJSON)
		},
		ValidArgsFunction: completeRecordings,
	}
	cut.add(c)
	addJSON(c, &asJSON)
	return c
}

// readInfo reads a run as a stream. It counts the events itself and does not trust
// the numbers in the recording.
func readInfo(ctx context.Context, in *runFiles, warn io.Writer) (*infoJSON, error) {
	c := &countingSink{nodes: map[string]bool{}}
	file, err := in.stream(ctx, c, warn)
	if err != nil {
		return nil, err
	}
	info, h := &c.info, file.header
	info.Format, info.Start, info.Seed, info.Payload, info.Versions = h.Format, h.Start, h.Seed, cmp.Or(h.Payload, "whole"), h.Versions
	info.Size, info.Frames, info.Complete, info.Damage, info.Lost = file.size, file.frames, file.complete, file.damage, file.lost
	info.Digest, info.Ended = cmp.Or(file.digest, c.digest).String(), file.end
	info.Nodes = slices.AppendSeq([]string{}, maps.Keys(c.nodes))
	slices.Sort(info.Nodes)
	if info.Join = c.facts.Join(); info.Join != nil {
		info.Start, info.Payload = info.Join.Start, cmp.Or(h.Payload, "labels")
	}
	info.Omissions = in.omissions(file.input(info.Events), info.Join)
	warnOfJoin(warn, info.Join)
	return info, nil
}

// countingSink is the load.Sink that counts events.
type countingSink struct {
	headlessSink
	info   infoJSON
	digest sm.Digest
	nodes  map[string]bool
	facts  replay.JoinReader
}

// AddKinds implements load.Sink.
func (c *countingSink) AddKinds([]sm.KindSpec) error { return nil }

// Take implements load.Sink.
func (c *countingSink) Take(events []sm.Event) error {
	for i := range events {
		c.count(&events[i])
	}
	return nil
}

func (c *countingSink) count(e *sm.Event) {
	c.digest.Add(e)
	c.facts.Take(e)
	info := &c.info
	info.Events++
	info.Last = max(info.Last, e.At)
	info.WallClock = info.WallClock || replay.ChoosesWallClock(e)
	if e.Node != "" {
		c.nodes[e.Node] = true
	}
	switch e.Type {
	case sm.Born:
		info.Machines++
	case sm.Linked:
		info.Links++
	case sm.Attributed:
		info.Attributes++
	case sm.Violation:
		info.Violations++
	}
}

// write prints the info for people.
func (info *infoJSON) write(w io.Writer) error {
	complete := "yes"
	if !info.Complete {
		complete = "no: raftscope crashed, or is still writing it"
	}
	var b strings.Builder
	row := func(name, format string, args ...any) {
		fmt.Fprintf(&b, "%-12s%s\n", name, fmt.Sprintf(format, args...))
	}
	simulated := info.Join == nil
	if !simulated {
		b.WriteString(narrate.JoinSummary(info.Join, info.Last) + "\n")
	}
	if info.Format == 0 {
		row("size", "%d bytes", info.Size)
	} else {
		row("format", "%d, %d bytes in %d frames of events", info.Format, info.Size, info.Frames)
	}
	if simulated {
		row("recorded", "%s", info.Start.UTC().Format(time.RFC3339))
		row("seed", "%d", info.Seed)
	}
	if info.WallClock {
		row("clock", "wall clock: real timers and disks, so the run cannot be reproduced")
	}
	if info.Format != 0 {
		row("complete", "%s", complete)
	}
	row("events", "%d, until %s", info.Events, human.Instant(info.Last))
	if info.Ended > info.Last {
		row("ended", "at %s", human.Instant(info.Ended))
	}
	row("operations", "%d", info.Machines)
	row("links", "%d", info.Links)
	row("attributes", "%d", info.Attributes)
	row("bad moves", "%d", info.Violations) // only check finds the violations of raft's rules
	row("nodes", "%s", strings.Join(info.Nodes, " "))
	row("digest", "%s", info.Digest)
	if info.Payload != "labels" {
		row("payload", "%s", info.Payload)
	}
	for _, name := range slices.Sorted(maps.Keys(info.Versions)) {
		row("version", "%s %s", name, info.Versions[name])
	}
	for _, d := range info.Damage {
		row("damage", "%s", d.What)
	}
	for _, text := range info.Omissions.Texts() {
		row("note", "%s", text)
	}
	return emit(w, b.String())
}
