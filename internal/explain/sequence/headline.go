package sequence

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Headline says what the nodes are doing with each other at a moment.
func Headline(v replay.View) narrate.Headline {
	leader := v.NewestLeader()
	var asking, answering, silent, retried, down []string
	var deadlock string
	for _, node := range v.Roster() {
		if e := v.Newest(catalog.Election, node); facts.IsOpen(e) && (leader == "" || !v.CutOff(node)) {
			asking = append(asking, node)
			continue
		}
		if node == leader || leader == "" || !v.SameCluster(node, leader) {
			continue
		}

		switch lack := facts.LackOf(v, leader, node); {
		case lack.Cause == facts.LackDown:
			down = append(down, node)
		case lack.Cause == facts.LackCut, lack.Cause == facts.LackAddress, lack.Cause == facts.LackLost:
			silent = append(silent, node)
		case lack.Cause == facts.LackDeadlock: // its last answer stays unread
			deadlock = narrate.WhyLacks(v, lack)
		case lack.Wait == facts.LackBackoff:
			retried = append(retried, node)
		default:
			answering = append(answering, node)
		}
	}
	var h narrate.Headline
	switch text := replicates(v, leader, answering); {
	case len(asking) > 0:
		h.Text = areAll(asking) + " asking the others for their votes."
	case leader == "" && v.Records().Gaps, text == "" && v.Timeline().Traced():
		h.Text = narrate.HeadlineOf(v, nil).Text
	case leader == "":
		h.Text = "There is no leader."
	case text != "":
		h.Text = text
	case len(retried) > 0:
		h.Text = leader + " is waiting before it retries " + human.JoinAnd(retried) + "."
	default:
		h.Text = leader + " is the leader."
	}
	switch held := heldWords(v); {
	case held != "":
		h.More = held
	case deadlock != "":
		h.More = deadlock + "."
	case len(silent) > 0:
		h.More = areAll(silent) + " not answering."
	case len(down) > 0:
		h.More = areAll(down) + " down."
	}
	return h
}

// heldWords says what the user holds, or "". If that is a lot, it names the newest.
func heldWords(v replay.View) string {
	for _, node := range v.Nodes() {
		if v.Node(node).Frozen {
			return node + " is frozen."
		}
	}
	all := v.Held()
	if len(all) == 0 {
		return ""
	}
	m := v.Of(all[len(all)-1].Machine)
	return narrate.OperationWords(v, m, narrate.IsAnswerInFlight(m)) + " is held."
}

// areAll is "n1 is" or "n1 and n2 are".
func areAll(names []string) string {
	return human.JoinAnd(names) + human.Pick(len(names), " is", " are")
}

// replicates says what a leader is sending to some of its peers and what they do with it, or else what it stores. It
// returns "" if there is nothing. Entries come first.
func replicates(v replay.View, leader string, among []string) string {
	var best peerMessage
	var peers []string
	for _, peer := range among {
		requests := v.Progress(leader, peer).Requests
		if len(requests) == 0 {
			continue
		}
		switch is := trafficOf(v, v.Of(requests[0])); { // the later ones follow it
		case is == best:
			peers = append(peers, peer)
		case is.rank > best.rank:
			best, peers = is, []string{peer}
		}
	}
	switch own := v.Newest(catalog.Append, leader); {
	case best.answer == rejected:
		return areAll(peers) + " rejecting " + best.text + " from " + leader + "."
	case best.answer != "":
		return areAll(peers) + " confirming " + best.text + " to " + leader + "."
	case best.work != "":
		return areAll(peers) + " " + best.work + " " + best.text + " from " + leader + "."
	case best.rank > 0:
		return leader + " is sending " + best.text + " to " + human.JoinAnd(peers) + "."
	case facts.IsOpen(own) && own.Subject() != "":
		r, _ := catalog.ParseRange(own.Subject())
		return leader + " is storing " + r.Entries() + "."
	}
	return ""
}

// peerMessage is a request or an answer between a leader and a peer.
type peerMessage struct {
	rank   int    // how much it matters; 0: not at all
	text   string // of the request
	work   string // what the peer is doing with it; empty: it is still on its way, or waits
	answer string // empty: not yet
}

func trafficOf(v replay.View, w replay.MachineView) peerMessage {
	is := peerMessage{rank: 3, text: requestWords(w, inFull)}
	if facts.IsKind(w, catalog.AppendRPC) && w.Number(catalog.AttrEntries) == 0 {
		is.rank, is.text = 1, "a request without entries"
	}
	switch h := facts.HandlerOf(v, w); {
	case !h.Known():
	case h.StateName() == catalog.Truncating:
		is.work = "making room for"
	case h.StateName() == catalog.Appending:
		is.work = "storing"
	}
	if w.StateName() == catalog.Answered {
		is.rank--
		is.answer = answerWords(v, w, inFull)
		if rejects(v, w) {
			is.answer = rejected
		}
	}
	return is
}
