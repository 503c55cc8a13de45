package narrate

import (
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm"
)

// This file says how far you can trust a run that is joined from the recordings of real servers.

// withRecording returns the servers that have a recording.
func withRecording(j *replay.Join) []replay.JoinedServer {
	return slices.DeleteFunc(slices.Clone(j.Servers), func(s replay.JoinedServer) bool { return !s.Recorded })
}

// ClockError says how far the times of a server may be off: "clocks ±40.0 µs". It is empty if there is only one clock.
func ClockError(j *replay.Join) string { return Around("clocks ", ClockMargin(j), "") }

// hasOneClock reports whether several servers have read the same clock. A fitted one always has a margin.
func hasOneClock(j *replay.Join) bool {
	all := withRecording(j)
	isApart := func(s replay.JoinedServer) bool {
		return s.ClockOf == "" || s.ClockOf != all[0].ClockOf || s.Margin > 0
	}
	return len(all) > 1 && !slices.ContainsFunc(all, isApart)
}

// ClockMargin is ClockError without its noun: "±40.0 µs", or "not aligned".
func ClockMargin(j *replay.Join) string {
	all := withRecording(j)
	if len(all) < 2 || hasOneClock(j) {
		return ""
	}
	var margin time.Duration
	for _, s := range all {
		if s.ClockOf == "" || s.ClockOf != all[0].ClockOf {
			return "not aligned"
		}
		margin = max(margin, s.Margin)
	}
	return "±" + human.Duration(sm.Time(margin))
}

// JoinGaps says in a few words what is missing from a joined run, the worst first: "no file of n3", "12 missing", "3 unlinked".
func JoinGaps(j *replay.Join) (gaps []string) {
	var absent []string
	var lost, unlinked uint64
	for _, s := range j.Servers {
		lost, unlinked = lost+s.Lost, unlinked+s.Unlinked
		if !s.Recorded {
			absent = append(absent, s.Node)
		}
	}
	if len(absent) == 1 {
		gaps = append(gaps, "no file of "+absent[0])
	} else if len(absent) > 1 {
		gaps = append(gaps, "no file of "+human.Plural(len(absent), "server"))
	}
	if lost > 0 {
		gaps = append(gaps, fmt.Sprintf("%d missing", lost))
	}
	if len(j.Warnings) > 0 {
		gaps = append(gaps, human.Plural(len(j.Warnings), "warning"))
	}
	if unlinked > 0 {
		gaps = append(gaps, fmt.Sprintf("%d unlinked", unlinked))
	}
	return gaps
}

// JoinWarnings returns a line for each thing that can make answers about a joined run incomplete or inexact.
func JoinWarnings(j *replay.Join) []string {
	var lines []string
	for _, warning := range j.Warnings {
		lines = append(lines, strings.TrimSuffix(warning, "."))
	}
	several := len(withRecording(j)) > 1
	for _, s := range j.Servers {
		switch {
		case !s.Recorded:
			lines = append(lines, "there is no recording of "+s.Node+". You only see its messages to and from the others")
		case several && s.ClockOf == "":
			lines = append(lines, "no messages tie the clock of "+s.Node+" to the others. Its times are those of its own wall clock")
		}
		if s.Lost > 0 {
			lines = append(lines, "the recording of "+s.Node+" lacks "+human.Plural(s.Lost, "operation"))
		}
	}
	return lines
}

// JoinSummary returns the facts about a joined run as lines of text, without its warnings. end is the time of its last event.
func JoinSummary(j *replay.Join, end sm.Time) string {
	var b strings.Builder
	c := j.Calendar(end)
	fmt.Fprintf(&b, "%s, %s to %s %s (%s)\n\n",
		human.Plural(len(withRecording(j)), "server"), c.Full(0), c.Short(end), c.Zone(), human.Duration(end))
	b.WriteString(human.Columns("", serverRows(j)) + "\n" + human.Columns("", clockRows(j, end)))
	if slices.ContainsFunc(j.Servers, func(s replay.JoinedServer) bool { return s.Unlinked > 0 }) {
		b.WriteString("UNLINKED: requests that are missing in the recording of their sender\n")
	}
	if slices.ContainsFunc(j.Servers, func(s replay.JoinedServer) bool { return s.Lost > 0 }) {
		b.WriteString("MISSING: operations that were dropped, or are in damaged or missing files\n")
	}
	if len(j.Marks) > 0 {
		rows := [][]string{{"MARKED AT", "SERVER", "WHY"}}
		for _, m := range j.Marks {
			rows = append(rows, []string{c.Short(m.At), m.Node, m.Text})
		}
		b.WriteString("\n" + human.Columns("", rows))
	}
	return b.String()
}

// serverRows says who the servers are. It leaves out the IDs if they are the names.
func serverRows(j *replay.Join) [][]string {
	rows := [][]string{{"SERVER", "ID", "ADDRESS", "FILES"}}
	for _, s := range j.Servers {
		files := "none"
		if n := len(s.Files); n > 1 {
			files = fmt.Sprintf("%s and %d more", filepath.Base(s.Files[n-1]), n-1)
		} else if n == 1 {
			files = filepath.Base(s.Files[0])
		}
		rows = append(rows, []string{s.Node, s.ID, s.Address, files})
	}
	if !slices.ContainsFunc(j.Servers, func(s replay.JoinedServer) bool { return s.ID != s.Node }) {
		for i := range rows {
			rows[i] = slices.Delete(rows[i], 1, 2)
		}
	}
	return rows
}

// clockRows says how exact and how complete the recording of each server is.
func clockRows(j *replay.Join, end sm.Time) [][]string {
	rows := [][]string{{"SERVER", "CLOCK", "DRIFT", "ERROR", "RECEIVED", "UNLINKED", "MISSING"}}
	for _, s := range withRecording(j) {
		clock, drift, margin := "its own", "-", "-"
		if hasOneClock(j) {
			clock = "shared"
		} else if s.ClockOf == s.Node {
			clock = "reference"
		} else if s.ClockOf != "" {
			clock, margin = clockOffset(j, s), "±"+human.Exact(sm.Time(s.Margin))
			if math.Abs(s.Drift/1e6*float64(end)) > 2*float64(s.Margin) { // else the error could explain it
				drift = fmt.Sprintf("%+.1f ppm", s.Drift)
			}
		}
		rows = append(rows, []string{s.Node, clock, drift, margin, itoa(s.Received), itoa(s.Unlinked), itoa(s.Lost)})
	}
	return rows
}

// clockOffset compares the clock of a server with its reference. It names that if there are several.
func clockOffset(j *replay.Join, s replay.JoinedServer) string {
	text := "agrees"
	if s.Ahead > s.Margin {
		text = human.Exact(sm.Time(s.Ahead)) + " ahead"
	} else if s.Ahead < -s.Margin {
		text = human.Exact(sm.Time(s.Ahead.Abs())) + " behind"
	}
	if slices.ContainsFunc(j.Servers, func(o replay.JoinedServer) bool { return o.ClockOf != "" && o.ClockOf != s.ClockOf }) {
		text += " (" + s.ClockOf + ")"
	}
	return text
}
