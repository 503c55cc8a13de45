package narrate

import (
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// stepsDown says what a new follower was. before is the view before the change.
func stepsDown(before replay.View, node string) string {
	switch n := before.Node(node); {
	case n.Role == catalog.Leader:
		return node + " steps down as leader of term " + itoa(n.Term)
	case n.Role == catalog.Candidate:
		if e := before.Newest(catalog.Election, node); e.Known() && e.Life() == n.Life {
			return node + " gives up its election for " + e.Subject()
		}
	}
	return node + " follows again"
}

// WhySteppedDown returns the words after "n1 stepped down because". They are empty if the cause is not known, or the node went down.
func WhySteppedDown(s facts.StepDown) string { return whyStepsDown(s, inPast) }

func whyStepsDown(s facts.StepDown, tense tense) string {
	newer := "term " + itoa(s.PeerTerm) + ", newer than its own term " + itoa(s.Term)
	leads := s.Peer + tense(" leads", " was leading")
	switch s.Cause {
	case facts.NewerAnswer:
		return s.Peer + tense("'s response shows ", "'s response showed ") + newer
	case facts.NewerCandidate:
		return s.Peer + tense(" asks for its vote in ", " asked for its vote in ") + newer
	case facts.HandedOver:
		return s.Peer + tense(" asks for its vote in term ", " asked for its vote in term ") + itoa(s.PeerTerm) + ", after a leadership transfer"
	case facts.OtherLeader:
		if s.PeerTerm == s.Term && s.Led {
			return leads + " in the same term"
		} else if s.PeerTerm == s.Term {
			return leads + " term " + itoa(s.Term)
		}
		return leads + " in " + newer
	case facts.OwnRequest:
		return "its request for " + s.Detour.To + " went to " + clipLabel(s.Detour.Address) + ", so it got it itself"
	case facts.StoreError:
		if s.DoneAnyway {
			return "its own disk " + tense("reports", "reported") + " an error"
		}
		return tense("it cannot", "it could not") + " store entries on its own disk"
	case facts.LeaseExpired:
		if s.InLesson {
			return "its lease" + tense(" has expired", " expired")
		}
		return "its lease (" + timeoutSetting("LeaderLeaseTimeout", s.Lease) + tense(") has expired", ") expired")
	case facts.VerifyRefused:
		return "a peer's response " + tense("shows", "showed") + " a newer term during VerifyLeader"
	case facts.ToldToCampaign:
		return tense("it has got", "it got") + " a TimeoutNow request"
	case facts.RemovedItself:
		return tense("it has", "it had") + " committed a configuration in which it has no vote"
	}
	return ""
}

// timeoutSetting returns "ElectionTimeout=1s", or only the name if the value is not recorded.
func timeoutSetting(name string, value sm.Time) string {
	if value == 0 {
		return name
	}
	return name + "=" + time.Duration(value).String()
}
