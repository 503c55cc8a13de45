package health

import (
	"context"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/history"
	"raftscope/internal/explain/omission"
	"raftscope/internal/explain/outcome"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

// uncheckedReads is the omission of a survey that has skipped the history.
var uncheckedReads = omission.Item{Kind: omission.Unchecked, Text: "The reads are unchecked here. raftscope check judges them."}

// noteCoverage notes what the parts so far leave out, and whether they have reads.
func (s *Survey) noteCoverage(p window.Part) {
	if !s.isBegun {
		s.isBegun = true
		s.isExcerpt = p.From > 0 || p.Since > 0
	}
	s.isExcerpt = s.isExcerpt || p.Cut && !p.AsThen
	s.hasReads = s.hasReads || slices.ContainsFunc(p.Born(p.ByKind(catalog.Read)), func(read *replay.Machine) bool {
		return read.BornEvent() < p.Events()
	})
}

// checkHistory sets the history's verdict after the last part, and returns what that leaves open about the reads.
//
// Only a whole run that is in memory gets the check. An excerpt lacks the writes that explain its reads, and the calls of a long
// run would take as much memory again as its parts.
func (s *Survey) checkHistory(ctx context.Context, end replay.View) omission.List {
	isInMemory := !window.RunOf(end.Timeline()).Long()
	switch {
	case s.KnownHistory != nil:
		s.History = *s.KnownHistory
	case isInMemory && !s.isExcerpt:
		s.History = history.CheckRun(ctx, end)
	case s.hasReads:
		return omission.List{uncheckedReads}
	}

	if !s.hasReads {
		return nil
	}
	return s.History.Omissions()
}

// firstWrongResponse returns the key whose response is the first that no order explains, and the number of all such keys.
func firstWrongResponse(v history.CheckVerdict) (first history.KeyVerdict, keys int) {
	all := v.KeysWith(history.NotLinearizable)
	for i, k := range all {
		isEarlier := k.Offending != nil && (first.Offending == nil || k.Offending.AnswerEvent() < first.Offending.AnswerEvent())
		if i == 0 || isEarlier {
			first = k
		}
	}
	return first, len(all)
}

// wrongResponseClause says which call is not linearizable.
func wrongResponseClause(k history.KeyVerdict) string {
	const textMax = 60
	if c := k.Offending; c != nil {
		return "the response to " + human.Clip(c.Command, textMax) + " on " + c.Node + " is not linearizable"
	}
	return "the responses for key " + human.Clip(k.Key, textMax) + " are not linearizable"
}

// wrongResponse completes the item for a history that is not linearizable.
func (s *Survey) wrongResponse(x outcome.Item) outcome.Item {
	first, keys := firstWrongResponse(s.History)
	x.Kind = outcome.NotLinearizable
	x.Count = keys
	x.Open = false
	x.Remarks = []string{human.Clean(first.Reason) + "."}
	if keys > 1 {
		x.Remarks = append(x.Remarks, "raftscope check has "+human.Count(keys-1, "more key")+".")
	}

	if c := first.Offending; c != nil {
		x.From, x.To = c.End, c.End
		x.Events = c.AnswerEvent() + 1
		x.Operation = cond.Ref{Form: cond.ByID, Kind: c.Kind().Name(), ID: uint64(c.ID)}
	}
	return x
}
