package replay

import (
	"slices"
	"strings"

	"raftscope/replay/grammar"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// forgedLog is a ForgedLog with its node and the position of its event.
type forgedLog struct {
	event uint32
	node  string
	log   *catalog.ForgedLog
}

// forgedLogsMax is how many forged logs a timeline keeps.
const forgedLogsMax = 4096

// forgedFirst keeps the log of a note like "forged n1: entries 1..4 of terms 1,1,2x2, term 7". There
// are no events for the entries of a node that has never started.
func (t *Timeline) forgedFirst(e *sm.Event, at uint32) {
	node, text, ok := catalog.ParseForged(e.Text)
	if !ok || len(items(&t.forgedLogs)) == forgedLogsMax {
		return
	}

	log := catalog.ParseForgedLog(e.Text)
	if strings.HasPrefix(text, catalog.KeptLog) {
		kept := t.forgedBefore(node, at)
		kept.Term = log.Term
		log = &kept
	}
	push(&t.forgedLogs, forgedLog{at, node, log})
}

// ForgedLog returns the log that a user wrote to the disk of a node before its first start, until the node has read it.
func (v View) ForgedLog(node string) catalog.ForgedLog {
	if l := v.life(node); l.nodeLife != nil && l.lifeOnDisk().forged == nil {
		return catalog.ForgedLog{}
	}
	return v.t.forgedBefore(node, v.n)
}

// forgedBefore returns the newest of a node's forged logs before an event.
func (t *Timeline) forgedBefore(node string, event uint32) catalog.ForgedLog {
	for _, f := range slices.Backward(items(&t.forgedLogs)) {
		if f.event < event && f.node == node {
			return *f.log
		}
	}
	return catalog.ForgedLog{}
}

// ForgedMismatch returns where the newest logs that a user has invented for the nodes break log matching.
func (v View) ForgedMismatch() rules.Mismatch {
	logs := map[string]catalog.ForgedLog{}
	for _, f := range v.Injected().All() {
		c, _ := f.Command.(grammar.Forge)
		keepsLog := len(c.Terms) == 0 && !c.Empty && !c.NoLog && c.From == ""
		if keepsLog {
			continue
		}
		for _, node := range c.Nodes {
			logs[node] = catalog.ForgedLog{First: 1, Terms: c.Terms}
		}
	}
	return rules.MismatchOf(logs)
}
