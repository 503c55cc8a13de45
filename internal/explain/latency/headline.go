package latency

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/sm"
)

// Headline says how long a write takes, and what takes most of that. If the run has slow phases, it is about the worst.
func (s *Summary) Headline() string {
	switch {
	case s.Finished() == 0 && s.joined:
		return "No write has finished in these recordings so far. Only the leader records writes."
	case s.Finished() == 0:
		return "No write has finished yet."
	case s.OK == 0:
		return "No write has succeeded yet."
	}
	if slow := s.Phases.Sentences(); len(slow) > 0 {
		return slow[0]
	}
	write := "write"
	if 2*s.OK < s.Finished()+s.Pending {
		write = "successful write"
	}
	// A few slow writes can make the average a time that no write took.
	skewed := s.Median > 0 && (s.Took > s.Median/2*3 || s.Median > s.Took/2*3)
	if (s.joined || skewed) && s.OK > 1 && s.Took > 0 {
		share, what := s.mostOfAverage()
		return fmt.Sprintf("The median %s takes %s. The average is %s, and %s of that is %s.", write, human.Duration(s.Median), human.Duration(s.Took), share, what)
	}
	text := "A " + write + " takes " + human.Duration(s.Took) + "."
	if s.Took == 0 {
		return text
	}
	share, what := s.mostOfAverage()
	return fmt.Sprintf("%s %s of that is %s.", text, human.Capital(share), what)
}

// mostOfAverage returns the one or two largest causes, and their share of an average write.
func (s *Summary) mostOfAverage() (share, what string) {
	causes := causes(s.Parts)
	if len(s.Waits) > 0 && (s.joined || s.mostlyWaits()) {
		causes = causesOf(s.Waits)
	}
	if len(s.Waits) > 0 && s.Waits[0].Resource.isRate() {
		causes = s.rateCauses()
	}
	took, what := causes[0].took, causes[0].alone
	if s.traced { // its disks work at the same time
		what = causes[0].name
	}
	if len(causes) > 1 && Share(took, s.Took) == "" {
		took, what = took+causes[1].took, causes[0].name+" and "+causes[1].name
	}
	share = Share(took, s.Took)
	if share == "" {
		share = fmt.Sprintf("%d%%", 100*took/s.Took)
	}
	return share, what
}

// rateCauses returns the causes if the longest is a rate. That counts as one for all nodes, because followers take turns.
func (s *Summary) rateCauses() []cause {
	name := "the bandwidth"
	if s.Waits[0].Resource == OnDiskRate {
		name = "the rate of the disks"
	}
	name += inParentheses(s.Payload)
	rate := cause{name: name, alone: name}
	others := slices.DeleteFunc(slices.Clone(s.Waits), func(w Wait) bool { return w.Resource == s.Waits[0].Resource })
	rate.took = s.Took - waits(others).total()
	return append([]cause{rate}, causesOf(others)...)
}

// mostlyWaits reports whether an average write waits for more than a third of its time. Otherwise its stages say enough.
func (s *Summary) mostlyWaits() bool {
	var waited sm.Time
	for _, x := range s.Path {
		if !x.Own {
			waited += x.Took
		}
	}
	return 3*waited > s.Took
}

// SlowHeadline says what the slow writes waited for. It returns "" if there are none.
func (s *Summary) SlowHeadline() string {
	if len(s.Slow) == 0 {
		return ""
	}
	most, blame := s.MostSlow()
	return fmt.Sprintf("%s took more than %s because of %s.", human.Plural(most.Writes, "write"), Round(s.Limit), blame.Name())
}

// MostSlow returns Slow[0] and the causes of most of its time. If its own is one of several slow followers, it has them all, with all their writes.
func (s *Summary) MostSlow() (most Slow, b Blame) {
	most = s.Slow[0]
	for _, w := range most.waits.most() {
		b.add(w.Cause)
	}
	if s.tail.Needs > 0 && slices.Contains(s.tail.Causes, most.Cause) {
		b.add(s.tail.Causes...)
	}
	for _, p := range s.Phases {
		if p.From <= most.Worst.To && most.Worst.From <= p.To && slices.Contains(p.Blame.Causes, most.Cause) {
			b = p.Blame
		}
	}
	for _, x := range s.Slow[1:] {
		if slices.Contains(b.Causes, x.Cause) {
			most.Writes, most.Took = most.Writes+x.Writes, most.Took+x.Took
		}
	}
	return most, b
}

// OtherPhases returns the sentences about slow phases that Headline leaves out.
func (s *Summary) OtherPhases() []string {
	all := s.Phases.Sentences()
	return all[min(1, len(all)):]
}

// Period says which time the figures cover: "1.0–25.0 s", with ", all phases" if the latency changed in it.
func (s *Summary) Period() string {
	from, to := s.Covers.ends()
	if from != to {
		to = strings.TrimSuffix(from, " s") + "–" + to
	}
	if len(s.Phases) > 1 {
		to += ", all phases"
	}
	return to
}

// Share says which part of a time is spent: "almost all", "most" or "half". It returns "" for less.
func Share(spent, took sm.Time) string {
	switch percent := 100 * spent / took; {
	case percent >= 95:
		return "almost all"
	case percent > 53:
		return "most"
	case percent >= 47:
		return "half"
	}
	return ""
}

// cause is a reason why writes take time.
type cause struct {
	took  sm.Time
	name  string
	alone string // more precise, if it is the only one that is named
}

// Most says what took most of the time of a write, and how long that was. The disks count as one,
// and so does the network. Without parts, it returns "".
func Most(parts []Part) (what string, took sm.Time) {
	if len(parts) == 0 {
		return "", 0
	}
	most := causes(parts)[0]
	return most.name, most.took
}

func causesOf(waits []Wait) (all []cause) {
	for _, w := range waits {
		all = append(all, cause{w.Took, w.Name(), w.Name()})
	}
	return all
}

// causes returns the causes, the largest first. The disks count as one, and so does the network.
func causes(parts []Part) []cause {
	disks := cause{name: "disk writes", alone: "two disk writes, one after the other"}
	network := cause{name: "the network", alone: "the network"}
	var all []cause
	var slowest Part
	for _, p := range parts {
		switch p.Stage.Class() {
		case Disk:
			disks.took += p.Took
			if p.Took > slowest.Took {
				slowest = p
			}
		case Network:
			network.took += p.Took
		default:
			name := p.Name()
			if p.Stage == Queue || p.Stage == FollowerQueue {
				name = "waiting in a queue"
			}
			all = append(all, cause{p.Took, name, name})
		}
	}
	if 4*slowest.Took > 3*disks.took { // the other one does not matter
		disks.name = slowest.Name()
		if slowest.Node == "" {
			disks.name = "the " + disks.name
		}
		disks.alone = disks.name
	}
	all = append(all, disks, network)
	slices.SortStableFunc(all, func(a, b cause) int { return cmp.Compare(b.took, a.took) })
	return all
}
