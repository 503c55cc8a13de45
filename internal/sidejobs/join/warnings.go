package join

import (
	"fmt"
	"regexp"
	"slices"
	"time"

	"raftscope/internal/base/human"
	"raftscope/replay"
)

const (
	warningsMax = 20
	// jumpMin is the shortest pause or step of a clock that gets a warning.
	jumpMin = 100 * time.Millisecond
)

// warn updates what Warnings returns.
func (r *Run) warn() {
	var all []string
	if r.replaced != 0 {
		all = append(all, "The files also have an earlier cluster, which is left out. It ran until "+date(r.replaced).Format(time.DateTime)+" UTC. To choose one, add --cluster N.")
	}
	if r.shortened != "" {
		all = append(all, r.shortened)
	}
	for _, path := range r.options.Ignored {
		all = append(all, human.Clean(path)+" is not a recording, so it is left out.")
	}
	for _, f := range r.files {
		all = append(all, f.warnings(r.options.Follow)...)
	}
	for _, s := range r.roster.all() {
		all = append(all, s.warnings()...)
	}
	if more := len(all) - warningsMax; more > 1 {
		all = damageFirst(all) // a check depends on it
		all = append(all[:warningsMax], fmt.Sprintf("There are %d more warnings.", more))
	}
	r.warnings.Store(&all)
}

// damageWarning matches the warning about a damaged file. Its wording is in the events of each joined run.
var damageWarning = regexp.MustCompile(` is damaged in \S+ places?, first at byte \d+\.$`)

// isDamage reports whether a warning says that a file is damaged. A file that its server still writes, or has left in a crash, is not.
func isDamage(warning string) bool { return damageWarning.MatchString(warning) }

// HasDamage reports whether the recording of a server is damaged. j is nil for a run that is not from servers.
func HasDamage(j *replay.Join) bool { return j != nil && slices.ContainsFunc(j.Warnings, isDamage) }

func damageFirst(warnings []string) []string {
	var damage, others []string
	for _, w := range warnings {
		if isDamage(w) {
			damage = append(damage, w)
		} else {
			others = append(others, w)
		}
	}
	return append(damage, others...)
}

func (f *recordingFile) warnings(grows bool) []string {
	switch path := f.name; {
	case f.damaged > 0:
		return []string{fmt.Sprintf("%s is damaged in %s, first at byte %d.", path, human.Plural(f.damaged, "place"), f.first)}
	case grows:
	case f.scanned < f.info.Size():
		return []string{fmt.Sprintf("%s is incomplete or damaged after byte %d of %d.", path, f.scanned, f.info.Size())}
	case f.batches == 0:
		return []string{path + " has no calls."}
	}
	return nil
}

func (s *knownServer) warnings() (all []string) {
	var paused, step time.Duration
	var tied, untied int
	for i, l := range s.lives {
		paused += l.clock.last().paused
		if l.tied {
			tied++
		} else {
			untied++
		}
		if i > 0 {
			step = larger(step, min(l.first().wall-s.lives[i-1].wall(s.lives[i-1].last().until), 0))
		}
		for j := 1; j < len(l.batches); j++ {
			a, b := &l.batches[j-1], &l.batches[j]
			step = larger(step, b.wall-a.wall-(b.at-a.at))
		}
	}
	if slices.ContainsFunc(s.lives, func(l *serverLife) bool { return l.ending == Closed }) {
		all = append(all, fmt.Sprintf("The recorder of %s was closed while raft was running, so the rest is missing. Call Close after Shutdown.", s.Node))
	}
	if paused >= jumpMin {
		all = append(all, fmt.Sprintf("The clock of %s lost %v, as if its machine was paused. Its times around that may be too early.", s.Node, paused.Round(time.Millisecond)))
	}
	if step.Abs() >= jumpMin {
		all = append(all, fmt.Sprintf("The wall clock of %s stepped by %v.", s.Node, step.Round(time.Millisecond)))
	}
	if tied > 0 && untied > 0 {
		all = append(all, fmt.Sprintf("No messages tie %d of the %d incarnations of %s to other servers. Their times come from its wall clock.", untied, tied+untied, s.Node))
	}
	return all
}

// larger returns the duration that is further from zero.
func larger(a, b time.Duration) time.Duration {
	if b.Abs() > a.Abs() {
		return b
	}
	return a
}
