package health

import (
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
)

func flappingText(v replay.View, x Incident) Text {
	t, c := Text{When: when(v, x)}, x.Change
	t.Line = tense(x, "leaders kept", "leaders keep") + " stepping down, " + human.Times(x.Count) + " in " + lasting(x.Took())
	switch why := narrate.WhySteppedDown(c.Why); {
	case why == "":
	case c.Why.Peer != "": // the words fit only this one
		t.More = "For example, " + c.Old + " did because " + why + "."
	case x.Alike == x.Count:
		t.More = "Each did because " + why + "."
	default:
		t.More = fmt.Sprintf("In %d of these, the leader did because %s.", x.Alike, why)
	}
	switch trip, lease := " A round trip takes "+lasting(c.RoundTrip), c.Why.Lease; {
	case c.RoundTrip == 0 || !c.HadMajority:
	case lease == 0:
		t.More += trip + "."
	case c.RoundTrip > lease:
		t.More += trip + ", which is longer than the lease."
	case c.RoundTrip > lease/2:
		t.More += trip + ", which is most of the lease."
	}
	return t
}

func failover(v replay.View, x Incident) Text {
	c, t := x.Change, Text{}
	ended, to := fmt.Sprintf("%s %s at %s", c.Old, c.Ending, moment(v, c.From)), moment(v, c.To)
	if why := narrate.WhySteppedDown(c.Why); why != "" && c.CutOff {
		ended += ": it was cut off, and " + why
	} else if why != "" {
		ended += ": " + why
	}
	switch {
	case x.Open && (slices.ContainsFunc(v.Roster(), v.Unseen) || v.NewestLeader() != ""): // it may be unrecorded, or an older one may still act as leader
		t.Line, t.More = "the leader "+ended, "No recorded server has won an election since then."
	case x.Open:
		t.Line = "there has been no leader since " + ended
	case c.Ending == "" && c.Elected:
		t.Line, t.More = c.New+" won an election at "+to, "Before that, "+c.Old+" led."
	case c.Ending == "":
		t.Line = fmt.Sprintf("there was an election before %s: %s led first, and then %s", to, c.Old, c.New)
	case !c.Elected:
		t.Line, t.More = "the leader "+ended, "By "+to+", "+c.New+" led."
	default:
		gap := human.Duration(c.Gap())
		t.Line, t.More = "there was no leader for "+gap+" after "+ended, "Then "+c.New+" won the election."
	}
	t.More = narrate.JoinSentences(slowVotes(c), t.More)
	return t
}

// slowVotes only says what coincided. The election may have had other troubles too.
func slowVotes(c LeaderChange) string {
	if c.VoteWrite == 0 {
		return ""
	}
	return "An election timed out while writes of the term or vote took up to " + lasting(c.VoteWrite) + "."
}

func twoLeaders(v replay.View, x Incident) Text {
	return Text{
		Line: "two nodes acted as leader for " + human.Duration(x.Took()), When: when(v, x),
		More: "An old leader keeps its role until it learns of the newer term, or its lease expires.",
	}
}
