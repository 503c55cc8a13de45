package rundiff

import (
	"cmp"
	"context"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/periods"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Writes counts the writes of a branch after some events by their answers: "3 ok, 4 failed (3 lost)", or "none". It includes those that
// are in flight there. The parentheses have the fates that an answer does not suggest. The text begins as that of a BranchTally.
// In a long run, it only counts those of the view's timeline, and says so.
func Writes(v replay.View, fork int) string {
	if v.Timeline() == nil {
		return "none"
	}

	recent := window.OnlyPart(v)
	recent.From = max(recent.From, min(fork, v.Events()))
	text := WriteTally{}.with(recent).String()
	if recent.From > fork { // this comes first, because a narrow column cuts off the end
		text = "since " + human.Rounded(v.Timeline().At(recent.From).Now(), 1) + ": " + text
	}

	if hasLossesAtHand(v) {
		if lost, err := outcome.CountLost(context.Background(), v); err == nil {
			return withLosses(lost, text)
		}
	}
	return "losses not counted; " + text
}

// HasAllWrites reports whether Writes counts everything, because the events that it needs are in memory.
func HasAllWrites(v replay.View, fork int) bool {
	return window.IsExactFrom(v, fork) && (v.Timeline() == nil || hasLossesAtHand(v))
}

// hasLossesAtHand reports whether the lost acknowledged writes can be counted without reading the disk.
func hasLossesAtHand(v replay.View) bool { return window.IsExactFrom(v, 0) || !facts.MayUnsettle(v) }

// withLosses puts the number of lost acknowledged writes before a text, where a narrow column does not cut it off.
func withLosses(lost int, text string) string {
	if lost == 0 {
		return text
	}
	return "lost " + human.Thousands(lost) + " acknowledged; " + text
}

// WritesInSpan is Writes from a fork to a time, in a run of any length. It names that span, and fails like window.Scan.
func WritesInSpan(ctx context.Context, v replay.View, fork ForkPoint, until sm.Time) (string, error) {
	lost, err := outcome.CountLost(ctx, v)
	if err != nil {
		return "", err
	}
	end, err := window.LoadUntil(ctx, v, fork.Events, until)
	if err != nil {
		return "", err
	}

	var all WriteTally
	err = window.ScanBetween(ctx, end, fork.Events, end.Events(), func(p window.Part) (err error) {
		all, err = all.With(ctx, p)
		return err
	})
	return withLosses(lost, periods.Seconds(fork.At)+"–"+periods.Seconds(end.Now())+" s: "+all.String()), err
}

// BranchTally is Writes for a branch that comes in parts. A branch can lose writes that were acknowledged before its fork,
// so it counts those losses over the whole run.
type BranchTally struct {
	writes WriteTally
	lost   int
}

// With is like WriteTally.With.
func (t BranchTally) With(ctx context.Context, next window.Part) (_ BranchTally, err error) {
	t.writes, err = t.writes.With(ctx, next)
	if err == nil && next.Last {
		t.lost, err = outcome.CountLost(ctx, next.View)
	}
	return t, err
}

// String returns the counts, and first any loss: "lost 2 acknowledged; 3 ok".
func (t BranchTally) String() string { return withLosses(t.lost, t.writes.String()) }

// WriteTally counts the writes of a run that comes in parts. The first part begins at the fork. The zero value has no writes.
type WriteTally struct {
	counts  [replay.CallStatuses]int
	fates   [replay.CallStatuses]latency.FateCounts
	open    window.Backlog[attemptResult]
	isBegun bool
	fork    int // where the first part begins

	isRevised bool // a fate has changed after its part had settled it

	otherErrors int // of calls that may have been reads. A diff can list them, but they are no failed writes

	earlier      int // writes that had failed before the fork, and have got their fate since
	earlierFates latency.FateCounts
}

// With returns the tally after the next part. After the last one of a long run, it may read that again. It fails like window.Scan.
func (t WriteTally) With(ctx context.Context, next window.Part) (_ WriteTally, err error) {
	hasEarlierParts := t.isBegun
	t = t.with(next)
	if next.Last && hasEarlierParts {
		err = t.revise(ctx, next.View)
	}
	return t, err
}

func (t WriteTally) with(next window.Part) WriteTally {
	var born []*replay.Machine
	for _, kind := range next.Timeline().Kinds() {
		if kind.Ordinary() != catalog.Exec {
			continue
		}
		if !t.isBegun {
			t.addOpen(next.Timeline().At(next.From), kind)
		}
		born = append(born, next.Born(next.ByKind(kind))...)
	}
	if !t.isBegun {
		t.fork = next.From
	}
	t.isBegun = true

	t.open.AddAll(born)
	t.open.Settle(next, func(m replay.MachineView, r *attemptResult) (final bool) {
		isEarlier := r.isEarlier
		*r = resultOf(next.View, m.Machine)
		r.isEarlier = isEarlier
		return r.isFinal
	}, t.add)
	return t
}

// addOpen adds the newest attempt of each write that can still end in different ways at a fork.
func (t *WriteTally) addOpen(fork replay.View, kind replay.AnyKind) {
	for _, m := range fork.ByKind(kind) {
		if !fork.RetriedAs(m).Known() && isOpenAt(fork, m) {
			t.open.Add(m, attemptResult{isEarlier: facts.HasFailed(fork, m)})
		}
	}
}

// isOpenAt reports whether the call of an attempt waits for its answer at a fork, or has failed and may still take effect.
func isOpenAt(fork replay.View, attempt *replay.Machine) bool {
	last := facts.LastAttempt(fork, attempt)
	if last.Open() || facts.IsRetried(last) {
		return true
	}
	return facts.HasFailed(fork, last.Machine) && facts.FateOf(fork, last.Machine) == facts.Undecided
}

// attemptResult is what an attempt adds to a WriteTally.
type attemptResult struct {
	isWrite     bool
	status      replay.CallStatus
	awaitsRetry bool // so no open attempt stands for its write
	isFinal     bool
	isEarlier   bool // its write had failed before the fork

	fate      facts.WriteFate
	showsFate bool
}

func resultOf(v replay.View, attempt *replay.Machine) attemptResult {
	r := attemptResult{isWrite: latency.IsWrite(v, attempt), status: v.Status(attempt)}
	if r.status == replay.CallRetried {
		r.awaitsRetry = !v.RetriedAs(attempt).Known()
		r.isFinal = !r.awaitsRetry
		return r
	}

	r.isFinal = facts.IsSettled(v, attempt)
	if facts.HasFailed(v, attempt) {
		r.fate = facts.FateOf(v, attempt)
		r.showsFate = r.fate != facts.NeverStored
	} else if facts.IsLost(v, attempt, v.Outcome(attempt)) {
		r.fate = facts.Lost
		r.showsFate = true
	}
	return r
}

func (t *WriteTally) add(r attemptResult) {
	if r.isEarlier {
		if r.showsFate && r.fate != facts.Undecided {
			t.earlier++
			t.earlierFates[r.fate]++
		}
		return
	}
	if !r.isWrite {
		if r.status == replay.CallFailed {
			t.otherErrors++
		}
		return
	}

	t.counts[r.status]++
	if r.awaitsRetry {
		t.counts[replay.CallOpen]++
	}
	if r.showsFate {
		t.fates[r.status][r.fate]++
	}
}

// statusWords are in the order in which Writes has them.
var statusWords = []struct {
	status replay.CallStatus
	word   string
}{{replay.CallOK, "ok"}, {replay.CallFailed, "failed"}, {replay.CallUnseen, "not recorded"}, {replay.CallNever, "never answered"}, {replay.CallOpen, "pending"}}

// String returns the counts: "3 ok, 4 failed (3 lost)", or "none".
func (t WriteTally) String() string {
	var texts []string
	for _, s := range statusWords {
		if n := t.counts[s.status]; n > 0 {
			texts = append(texts, strconv.Itoa(n)+" "+s.word+fatesText(t.fates[s.status]))
		}
	}
	if n := t.counts[replay.CallRetried]; n > 0 {
		texts = append(texts, human.Plural(n, "retried attempt"))
	}
	if t.earlier > 0 {
		texts = append(texts, strconv.Itoa(t.earlier)+" failed earlier"+fatesText(t.earlierFates))
	}
	if t.otherErrors > 0 {
		texts = append(texts, human.Plural(t.otherErrors, "error")+" without an entry")
	}
	return cmp.Or(strings.Join(texts, ", "), "none")
}

// fatesText returns " (1 applied anyway, 3 lost)", or "" if no fate is counted.
func fatesText(fates latency.FateCounts) string {
	var texts []string
	for fate, n := range fates {
		if n > 0 {
			texts = append(texts, strconv.Itoa(n)+" "+latency.FateNames[fate])
		}
	}
	if len(texts) == 0 {
		return ""
	}
	return " (" + strings.Join(texts, ", ") + ")"
}

// revise counts the fates again, as they are at the end of the run. A wipe or a restore can lose a write long after its part has
// settled it. revise fails like window.Scan.
func (t *WriteTally) revise(ctx context.Context, end replay.View) error {
	if !facts.MayUnsettle(end) {
		return nil
	}

	var final [replay.CallStatuses]latency.FateCounts
	err := facts.EachFinal(ctx, end, t.fork, finishedIn, func(v replay.View, attempt *replay.Machine) {
		if r := resultOf(v, attempt); r.isWrite && r.showsFate {
			final[r.status][r.fate]++
		}
	})
	if err != nil {
		return err
	}

	for _, status := range [...]replay.CallStatus{replay.CallOK, replay.CallFailed} {
		t.isRevised = t.isRevised || t.fates[status] != final[status]
		t.fates[status] = final[status]
	}
	return nil
}

// finishedIn returns the attempts of writes that have ended in a part.
func finishedIn(p window.Part) (all []*replay.Machine) {
	for _, attempt := range facts.FinishedWrites(p.View, p.From) {
		all = append(all, attempt)
	}
	return all
}
