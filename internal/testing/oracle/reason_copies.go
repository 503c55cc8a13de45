package oracle

import (
	"slices"
	"strings"
)

const wrongData = `(?P<wrong>, so (?:its|their) data is wrong)?`

// copyForms has the sentences about what nodes have done with the write's entry.
var copyForms = []form{
	formOf(`(?P<only>Only |(?P<first>At first, only ))?NODES stored ENTRY`, provesStored),
	formOf(`NODES failed to apply ENTRY \((?P<error>.+)\)`+wrongData, spoiledBy("fail")),
	formOf(`NODES applied ENTRY with a wrong result`+wrongData, spoiledBy("corrupt")),
	formOf(`When NODES heard from PEER, (?:it|they) removed ENTRY`, provesTruncation),
	formOf(`NODES got a snapshot without ENTRY`, func(s *scene, c claim) bool { return s.movesCopy(c, "REPLACED") }),
	formOf(`NODES overwrote (?:its|their) old ENTRY`, func(s *scene, c claim) bool { return s.movesCopy(c, "OVERWRITTEN") }),
	formOf(`NODE still counted (?P<owners>OWNERS) cop(?:y|ies), and committed ENTRY`, provesMiscount),
	formOf(`Raft cannot prevent that|To be safe, sync before acknowledging`, byCommand(`crash n\d power`)),
}

// movesCopy reports whether the claim's event puts its node's copy of the write into a state.
func (s *scene) movesCopy(c claim, state string) bool {
	return c.Node == c.node && c.To == state && c.Type != "abandoned" && s.write.isCopy(s.byName[c.Machine])
}

// Other nodes can get the entry later, but the sentence must have all that had stored it before.
func provesStored(s *scene, c claim) bool {
	if !s.movesCopy(c, "stored") {
		return false
	}

	named := nodeName.FindAllString(c.parts["nodes"], -1)
	isOmitted := func(e Event) bool {
		return e.To == "stored" && s.write.isCopy(s.byName[e.Machine]) && !slices.Contains(named, e.Node)
	}
	if c.parts["first"] != "" && !slices.ContainsFunc(s.events, isOmitted) {
		return false
	}

	end := c.position
	if c.parts["only"] != "" { // that lasts until the next leader
		end += max(0, slices.IndexFunc(s.events[end:], func(e Event) bool { return e.Kind == "node" && e.To == "leader" }))
	}
	return !slices.ContainsFunc(s.events[:end], isOmitted)
}

// spoiledBy returns the proof by the mark that a fault has left on an apply.
func spoiledBy(verb string) proof {
	return func(s *scene, c claim) bool {
		isMark := c.Key == "fault" && strings.HasPrefix(c.Value, verb) && strings.HasSuffix(c.Value, c.parts["error"])
		return isMark && c.Node == c.node && s.write.isCopy(s.byName[c.Machine])
	}
}

// provesTruncation wants a truncated copy, and a request of the peer that has caused the node's last truncation before that.
func provesTruncation(s *scene, c claim) bool {
	if !s.movesCopy(c, "TRUNCATED") {
		return false
	}

	for _, e := range slices.Backward(s.events[:c.position]) {
		request := s.byName[e.Cause]
		if e.Kind == "truncate" && e.Node == c.node && request != nil && request.Kind == "append-follower" {
			return request.Subject == c.parts["peer"]+">"+c.node
		}
	}
	return false
}

func provesMiscount(s *scene, c claim) bool {
	if !s.movesCopy(c, "committed") {
		return false
	}

	then, _ := truthOf(s.events[:c.position]).writeOf(s.write.call.Machine)
	hasCopy := func(node string) bool { return !then.hasLost(node) || then.holders[node] }
	return !slices.ContainsFunc(nodeName.FindAllString(c.parts["owners"], -1), hasCopy)
}
