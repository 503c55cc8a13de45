package injected

import (
	"cmp"

	"raftscope/internal/base/human"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// operationNouns has short words for all that a fault can hit.
//
//raftscope:covers diskKind messageKind
var operationNouns = map[string]struct{ one, many string }{
	grammar.AnyMessage:        {"message", "messages"},
	catalog.AppendRPC.Name():  {"AppendEntries", "AppendEntries"},
	catalog.Heartbeat.Name():  {"heartbeat", "heartbeats"},
	catalog.VoteRPC.Name():    {"vote request", "vote requests"},
	catalog.PreVoteRPC.Name(): {"pre-vote", "pre-votes"},
	catalog.InstallRPC.Name(): {"snapshot", "snapshots"},
	catalog.TimeoutNow.Name(): {"TimeoutNow", "TimeoutNow"},
	grammar.AnyDisk:           {"disk I/O", "disk I/O"},
	catalog.Append.Name():     {"disk write", "disk writes"},
	catalog.Meta.Name():       {"term or vote", "term and vote"},
	"current-term":            {"term write", "term writes"},
	"last-vote-term":          {"vote write", "vote writes"},
	"last-vote-cand":          {"vote write", "vote writes"},
	catalog.Truncate.Name():   {"truncation", "truncations"},
	catalog.Compact.Name():    {"compaction", "compactions"},
	catalog.Snapshot.Name():   {"snapshot", "snapshots"},
	catalog.Restore.Name():    {"restore", "restores"},
	grammar.FSM:               {"FSM.Apply", "FSM.Apply"},
}

//raftscope:covers faultVerb
//raftscope:except CrashAt: operationPhrase words it
var participles = map[grammar.FaultVerb]string{
	grammar.Hold:      "held",
	grammar.Fail:      "failed",
	grammar.Drop:      "dropped",
	grammar.Delay:     "delayed",
	grammar.Duplicate: "duplicated",
	grammar.Reorder:   "reordered",
	grammar.Corrupt:   "corrupted",
}

// operationPhrase words a rule, or a fault of one operation: "disk writes on n1 held", "heartbeats from n2 to n1 dropped".
func operationPhrase(c grammar.Fault, ops grammar.OpSelector) faultPhrase {
	noun := operationNoun(c, ops)
	if c.Verb == grammar.CrashAt {
		when := "crash at "
		if c.After {
			when = "crash after "
		}
		return around(when+noun+" on ", []string{ops.Node}, "")
	}

	node, places := placesOf(ops)
	done := " " + cmp.Or(participles[c.Verb], string(c.Verb))
	p := faultPhrase{nodes: []string{node}}
	if c.Verb == grammar.Delay && c.By.Lo == c.By.Hi {
		// How long a delay is says more than who sends the message.
		for _, place := range places {
			p.forms = append(p.forms, always(noun+place+done+" "+human.Duration(sm.Time(c.By.Hi))))
		}
	}
	for _, place := range places {
		p.forms = append(p.forms, always(noun+place+done))
	}
	return p
}

// NounOf returns a short word for one of some operations: "disk write", "answer".
func NounOf(ops grammar.OpSelector) string { return operationNoun(grammar.Fault{Count: 1}, ops) }

func operationNoun(c grammar.Fault, ops grammar.OpSelector) string {
	nouns := operationNouns[ops.Kind]
	if ops.Answers {
		nouns.one = "response"
		nouns.many = "responses"
	}

	hitsOne := c.Machine.Form != 0 || c.Count == 1
	switch {
	case hitsOne:
		return cmp.Or(nouns.one, "operation")
	case c.Chance < 1:
		return "some " + cmp.Or(nouns.many, "operations")
	}
	return cmp.Or(nouns.many, "operations")
}

// placesOf returns the node that tells like faults apart, and the ways to say where the operations are, the longest first.
func placesOf(ops grammar.OpSelector) (node string, places []string) {
	if ops.From == "" {
		return ops.Node, []string{" on " + nodesMark}
	}

	from, to := " from ", " to "
	if ops.Answers { // they travel against their requests
		from, to = to, from
	}
	switch {
	case ops.From == cond.AllNodes:
		return ops.To, []string{to + nodesMark}
	case ops.To == cond.AllNodes:
		return ops.From, []string{from + nodesMark}
	case ops.Answers:
		return ops.To, []string{to + nodesMark + from + ops.From, to + nodesMark}
	}
	return ops.To, []string{from + ops.From + to + nodesMark, to + nodesMark}
}
