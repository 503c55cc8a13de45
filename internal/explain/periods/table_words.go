package periods

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// WaitShare is a part of a period's waiting: one resource, on one node or on those that took turns. If any of several followers
// would have done, it has the cause of each.
type WaitShare struct {
	Resource latency.Resource // of its longest wait
	Causes   []latency.Cause  // each without alternatives
	Percent  int
}

// Name returns the share as a noun: "n1's disk", "the network to n1 or n3", "the offline node n2 or n1's disk".
func (s WaitShare) Name() string { return human.Clean(latency.AnyOf(s.Causes)) }

// isAbout reports whether some causes have the same resources as the share.
func (s WaitShare) isAbout(causes []latency.Cause) bool {
	resources := func(all []latency.Cause) (set uint64) {
		for _, c := range all {
			set |= 1 << c.Resource
		}
		return set
	}
	return resources(s.Causes) == resources(causes)
}

// Shares returns the one or two things that writes waited for most. It has none if the waiting is spread over many.
func (p *Period) Shares() (all []WaitShare) {
	const sharesMax, percentMin = 2, 15
	total := float64(max(1, p.Waited()))
	var sums []sm.Time
	for _, w := range p.Waits {
		causes := w.Alternatives()
		belongsTo := func(i int) bool {
			// Next to a slow disk, the healthy ones have their usual time. One share for all would spread the blame.
			isMinor := w.Took < sums[i]/sm.Time(len(all[i].Causes))/3
			return slices.Equal(all[i].Causes, causes) || all[i].isAbout(causes) && !isMinor
		}

		i := 0
		for i < len(all) && !belongsTo(i) {
			i++
		}
		if i == len(all) {
			all = append(all, WaitShare{Resource: w.Resource})
			sums = append(sums, 0)
		}
		all[i].addCauses(causes)
		sums[i] += w.Took
	}

	for i := range all {
		all[i].Percent = int(math.Round(100 * float64(sums[i]) / total))
	}
	all = withEachCauseOnce(slices.DeleteFunc(all, func(s WaitShare) bool { return s.Percent < percentMin }))
	return all[:min(len(all), sharesMax)]
}

// withEachCauseOnce adds up the shares that have a cause in common, such as "n2's or n3's disk" and "n3's disk". The sum keeps the
// name of the larger one, which is true of both. The largest comes first.
func withEachCauseOnce(all []WaitShare) []WaitShare {
	slices.SortStableFunc(all, func(a, b WaitShare) int { return b.Percent - a.Percent })
	for i := range all {
		isNamed := func(c latency.Cause) bool { return slices.ContainsFunc(all[i].Causes, c.IsSame) }
		for k := i + 1; k < len(all); k++ {
			if slices.ContainsFunc(all[k].Causes, isNamed) {
				all[i].Percent = min(100, all[i].Percent+all[k].Percent)
				return withEachCauseOnce(slices.Delete(all, k, k+1))
			}
		}
	}
	return all
}

func (s *WaitShare) addCauses(causes []latency.Cause) {
	for _, c := range causes {
		if !slices.Contains(s.Causes, c) {
			s.Causes = append(s.Causes, c)
		}
	}
}

// briefest is the shortest time that a table shows. The events of one moment can be microseconds apart.
const briefest sm.Time = 500e3

// PeriodCells are the words of a period. Each is empty if there is nothing to say.
type PeriodCells struct {
	When                  string // in seconds
	OK, Failed, Retried   string
	LostLater, Reads      string
	Median, InFlight      string
	Behind                string // the follower that lacked most entries, if that is more than usual
	Waits, Leader, Errors string
}

// CellsOf words a period of the table. Only a slow one names its waits.
func (t *Table) CellsOf(p *Period) PeriodCells {
	c := PeriodCells{When: Seconds(p.From) + "–" + Seconds(p.To), OK: human.Thousands(p.OK), Failed: human.Thousands(p.Failed), Median: "–"}
	c.InFlight = inFlight(p)
	c.LostLater = human.Thousands(p.LostLater)
	c.Retried = human.Thousands(p.Retried)
	c.Reads = human.Thousands(p.Reads)
	if p.FailedReads > 0 {
		c.Reads += ", " + human.Thousands(p.FailedReads) + " failed"
	}
	if p.OK > 0 {
		c.Median = human.Duration(p.Median())
	}
	if p.Lags() {
		c.Behind = behindText(p.Behind)
	}

	if p.Slow && t.HasCauses {
		c.Waits = t.waitsText(p)
	}
	switch {
	case p.Leaderless < briefest:
	case p.Leaderless > p.Took()-briefest:
		c.Leader = "no leader"
		if shares := p.Shares(); len(shares) == 1 && shares[0].Resource == latency.OnElection { // that would say it twice
			c.Waits = ""
		}
	default:
		c.Leader = "no leader for " + human.Duration(p.Leaderless)
	}
	c.Errors = errorsText(p)
	return c
}

// Remarks returns the last column: the waits, and what else went wrong.
func (c PeriodCells) Remarks() string {
	all := []string{c.Waits, c.Leader, c.Errors}
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), "; ")
}

// behindText names the follower that lacked most entries, and the next one if it lacked nearly as many.
func behindText(all []FollowerLag) string {
	text := all[0].Node + " " + human.Thousands(all[0].Entries)
	if len(all) > 1 && all[1].Entries > all[0].Entries/2 {
		text += ", " + all[1].Node + " " + human.Thousands(all[1].Entries)
	}
	return human.Clean(text)
}

func (t *Table) waitsText(p *Period) string {
	if !t.hasFew {
		return sharesText(p, " ", " %", ", ")
	}

	var names []string
	for _, s := range p.Shares() {
		names = append(names, s.Name())
	}
	return strings.Join(names, ", ")
}

// SharesText lists the Shares for a sentence: "n1's disk (80 %) and a leader (20 %)".
func (p *Period) SharesText() string { return sharesText(p, " (", " %)", " and ") }

func sharesText(p *Period, before, after, between string) string {
	var all []string
	for _, s := range p.Shares() {
		all = append(all, s.Name()+before+strconv.Itoa(s.Percent)+after)
	}
	return strings.Join(all, between)
}

// ByValue follows "failed" for several writes of PeriodCounts.ByValue. Each of their errors names another key or value.
const ByValue = "because of their key's value"

// errorsText has the most frequent error, and the writes that were applied more than once.
func errorsText(p *Period) string {
	var all []string
	countsByValue := p.ByValue > 1
	most := slices.IndexFunc(p.Errors, func(e ErrorCount) bool { return !countsByValue || !e.isByValue })
	if most >= 0 && p.Errors[most].Error != "" {
		all = append(all, human.Thousands(p.Errors[most].Writes)+" got "+Quote(p.Errors[most].Error))
	}
	if countsByValue {
		all = append(all, human.Thousands(p.ByValue)+" failed "+ByValue)
	}
	if p.Twice > 0 {
		all = append(all, human.Thousands(p.Twice)+" applied twice or more")
	}
	return human.Clean(strings.Join(all, "; "))
}

// Quote returns an error in quotes, and cuts a long one.
func Quote(err string) string {
	const errorMax = 72 // characters, which is enough for raft's own errors
	return strconv.Quote(human.ClipError(catalog.ShortError(err), errorMax))
}

func inFlight(p *Period) string {
	if n := p.InFlight(); n < 99.95 {
		return strconv.FormatFloat(n, 'f', 1, 64)
	}
	return human.Thousands(int(math.Round(p.InFlight())))
}

// Seconds returns a time of the run without its unit.
func Seconds(at sm.Time) string { return strings.TrimSuffix(human.Rounded(at, 3), " s") }

// Sentence restates a period: "From 2.415 to 3.415 s, no write succeeded. Writes waited for n1's disk (100 %)."
func (t *Table) Sentence(p *Period) string {
	return "From " + Seconds(p.From) + " to " + Seconds(p.To) + " s, " + t.Clauses(p)
}

// LagSentence restates a period that Lags: "From 2.415 to 3.415 s, n3 was up to 80 entries behind."
func (p *Period) LagSentence() string {
	return "From " + Seconds(p.From) + " to " + Seconds(p.To) + " s, " + p.LagClause() + "."
}

// LagClause is LagSentence without the time.
func (p *Period) LagClause() string {
	furthest := p.Behind[0]
	text := furthest.Node + " was up to " + human.Count(furthest.Entries, "entry") + " behind"
	for _, lag := range p.Lagging()[1:] {
		text += ", and " + lag.Node + " up to " + human.Thousands(lag.Entries)
	}
	return human.Clean(text)
}

// Lagging returns the followers that LagClause names: the one that is furthest behind, and the others that lag.
func (p *Period) Lagging() []FollowerLag {
	all := []FollowerLag{p.Behind[0]}
	for _, lag := range p.Behind[1:] {
		own := shapeOf(p)
		own.behind = lag.Entries
		if own.lags() {
			all = append(all, lag)
		}
	}
	return all
}

// Clauses is Sentence without the time, for a view that says it in another way. It begins without a capital.
func (t *Table) Clauses(p *Period) string {
	text := answersClause(p)
	switch {
	case p.Leaderless < briefest:
	case p.Leaderless > p.Took()-briefest:
		text += " while there was no leader"
	default:
		text += ". In that time, no node led for " + human.Duration(p.Leaderless)
	}

	// Writes that are refused at once only wait for the code that refuses them.
	isRefusal := p.Failed+p.Retried > 0 && !p.Slow
	if waits := p.SharesText(); waits != "" && t.HasCauses && !isRefusal {
		text += ". Writes waited for " + waits
	}
	return text + "."
}

// answersClause says how many writes succeeded and how quickly, and how many failed.
func answersClause(p *Period) string {
	const many = 10
	figures := " (median " + human.Duration(p.Median()) + ", " + inFlight(p) + " in flight)"
	var ok string
	switch rate := p.PerSecond(p.OK); {
	case p.IsIdle():
		return "no write was in flight"
	case p.OK == 0 && p.Failed > 0:
		return human.Count(p.Failed, "write") + " failed"
	case p.OK == 0 && p.Waited() == 0 && p.Retried == 0:
		return human.Count(p.Reads, "read") + " succeeded and " + human.Thousands(p.FailedReads) + " failed, without any write"
	case p.OK == 0:
		return "no write succeeded (" + inFlight(p) + " in flight)"
	case p.IsStall(): // the median of these few says nothing about the others
		ok = "only " + human.Count(p.OK, "write") + " succeeded (" + inFlight(p) + " in flight)"
	case p.OK == 1 && p.InFlight() <= 1 && p.Open == 0:
		ok = "1 write succeeded after " + human.Duration(p.Median())
	case p.OK < many || rate < many || p.Took() < 1e9:
		ok = human.Count(p.OK, "write") + " succeeded" + figures
	default:
		ok = human.Count(int(math.Round(rate)), "write") + " a second succeeded" + figures
	}
	if p.Failed > 0 {
		ok += ", and " + human.Thousands(p.Failed) + " failed"
	}
	return ok
}

// String words an event, without a period.
func (e Event) String() string { return human.Clean(e.words()) + e.repeatsText() }

// Detail returns the reason of a step-down, or else the Text. It can be empty.
func (e Event) Detail() string {
	const textMax = 120 // characters
	if e.Kind == StepDown {
		return narrate.WhySteppedDown(e.Why)
	}
	return human.Clip(e.Text, textMax) + e.postscript
}

// Request names what has failed in a Failure.
func (e Event) Request() string {
	//raftscope:covers adminRequestKind
	//raftscope:except ConfigChange: it is the default
	switch e.Operation.Kind {
	case catalog.Transfer.Name():
		return e.Node + "'s leadership transfer"
	case catalog.UserRestore.Name():
		return "the restore on " + e.Node
	case catalog.DqliteAppend.Name(), catalog.DqliteFixtureAppend.Name():
		return "a disk write on " + e.Node
	case catalog.DqliteTrunc.Name(), catalog.DqliteFixtureTrunc.Name():
		return "a truncation on " + e.Node
	case catalog.DqliteAppendFollower.Name():
		return "an AppendEntries request on " + e.Node
	}
	return "a membership change on " + e.Node
}

// WithError returns the words that follow "fails" in a Failure. They are empty if its error is not recorded.
func (e Event) WithError() string {
	if e.Text == "" {
		return ""
	}
	return " with " + Quote(e.Text)
}

// Removed names the entries of a Truncation.
func (e Event) Removed() string {
	if e.Entries == 0 {
		return "entries"
	}
	return narrate.Entries(e.Index, e.Index+e.Entries-1)
}

func (e Event) words() string {
	who, text := e.Node, e.Detail()
	if e.Led {
		who = "the leader " + e.Node
	}
	switch e.Kind {
	case Command:
		return "◆ " + text
	case Start:
		return who + " starts"
	case Stop:
		return who + " shuts down"
	case Crash:
		if e.IsPowerCut {
			return who + " loses power" + narrate.Around(", and forgets ", e.Outage.Forgotten(), "")
		}
		if e.IsAbrupt {
			return who + " crashes after this moment"
		}
		return who + " crashes" + narrate.Around(": ", text, "")
	case Unrecorded:
		return e.Node + "'s recording ends"
	case Leader:
		if e.Won {
			return fmt.Sprintf("%s wins term %d", who, e.Term)
		}
		return fmt.Sprintf("%s is seen to lead term %d", who, e.Term)
	case StepDown:
		return e.Node + " steps down" + narrate.Around(": ", text, "")
	case Members:
		return "the members are now " + text
	case Install:
		return fmt.Sprintf("%s has installed a snapshot up to entry %d", who, e.Index)
	case Restore:
		return fmt.Sprintf("%s restores a backup of entry %d, which undoes %s", who, e.Index, e.undone())
	case Truncation:
		return who + " has removed " + e.Removed()
	case Failure:
		return e.Request() + " fails" + e.WithError()
	case Deadlock:
		return who + "'s replication to " + text + " deadlocks"
	}
	if e.HeldStall != (facts.HeldStall{}) {
		return narrate.HeldStall(e.HeldStall)
	}
	return "the invariant " + cmp.Or(text, "without a name") + " is broken"
}

func (e Event) undone() string {
	if e.AtLeast {
		return "at least " + human.Count(e.Writes, "acknowledged write")
	}
	return human.Count(e.Writes, "acknowledged write")
}
