package tui

import (
	"slices"
	"strings"

	"raftscope/replay"
	"raftscope/sm"
)

// The crawl's oracle only reads raw events, so it shares no rule with the trees.

// operation is a machine as its events describe it.
type operation struct {
	id                               sm.ID
	name, kind, node, subject, label string
	states                           []string
	causes, effects                  []*operation
}

// operations has those of a run, by ID.
type operations map[sm.ID]*operation

func operationsOf(t *replay.Timeline, events int) operations {
	all := operations{}
	byName := map[string]*operation{}
	for i := range events {
		e := t.EventJSON(i, false)
		op := byName[e.Machine]
		switch cause := byName[e.Cause]; {
		case e.Type == "born":
			op = &operation{id: t.Event(i).Machine, name: e.Machine, kind: e.Kind, node: e.Node, subject: e.Subject, label: e.Label}
			all[op.id] = op
			byName[op.name] = op
		case e.Type == "moved":
			op.states = append(op.states, strings.ToLower(e.To))
		case e.Type == "linked" && cause != nil && e.Role != "removes": // a truncation has not brought its entries about
			op.causes = append(op.causes, cause)
			cause.effects = append(cause.effects, op)
		}
	}
	return all
}

// ofKinds returns some of the operations, the oldest first.
func (all operations) ofKinds(kinds ...string) (some []*operation) {
	for _, op := range all {
		if slices.Contains(kinds, op.kind) {
			some = append(some, op)
		}
	}
	slices.SortFunc(some, func(a, b *operation) int { return int(a.id) - int(b.id) })
	return some
}

func withKind(all []*operation, kind string) []*operation {
	return slices.DeleteFunc(slices.Clone(all), func(op *operation) bool { return op.kind != kind })
}

func (op *operation) comesFrom(other *operation) bool {
	return slices.ContainsFunc(op.causes, func(cause *operation) bool { return cause == other || cause.comesFrom(other) })
}

// diskWrite returns the one that stores an entry, or the entry of a request, on its own node. It is nil if there is none.
func (op *operation) diskWrite() *operation {
	writers := withKind(op.causes, "append-follower")
	switch op.kind {
	case "exec", "apply":
		for _, effect := range op.effects {
			if write := effect.diskWrite(); write != nil {
				return write
			}
		}
		return nil
	case "entry":
		writers = append(writers, op)
	default:
		return nil
	}

	for _, writer := range writers {
		for _, write := range withKind(writer.effects, "append") {
			return write
		}
	}
	return nil
}

// requestsOf returns the writes for whose entries an operation works.
func (all operations) requestsOf(op *operation) (requests []*operation) {
	for _, entry := range all.ofKinds("entry") {
		isCopy := op.kind == "entry" && op.subject == entry.subject
		if !isCopy && (op.kind == "entry" || !op.comesFrom(entry)) {
			continue
		}
		for _, proposal := range withKind(entry.causes, "apply") {
			requests = append(requests, withKind(proposal.causes, "exec")...)
		}
	}
	return requests
}
