package join

import (
	"raftscope/recorder/calls"
	"raftscope/replay/frames"
)

func cleanBatch(b *calls.Batch) {
	cleanHead(&b.Head)
	for i := range b.Records {
		cleanCall(&b.Records[i].Call)
	}
}

func cleanHead(h *calls.Head) {
	clean(&h.Server.ID)
	clean(&h.Server.Address, &h.Server.Name, &h.Server.Raft)
	clean(&h.State.Leader)
	cleanEntry(&h.State.Last)
	cleanMembers(h.State.Configuration.Members)
	cleanMembers(h.State.Before.Members)
}

func cleanCall(call *calls.Call) {
	switch c := (*call).(type) {
	case calls.Store:
		for i := range c.Entries {
			cleanEntry(&c.Entries[i])
		}
	case calls.Set:
		replace(call, &c, &c.Key, &c.Value)
	case calls.Vote:
		replace(call, &c, &c.Address)
	case calls.Snapshot:
		cleanMembers(c.Configuration.Members)
	case calls.Restore:
		cleanMembers(c.Configuration.Members)
	case calls.Propose:
		replace(call, &c, &c.Label)
	case calls.Done:
		replace(call, &c, &c.Err)
	case calls.Send:
		replace(call, &c, &c.To)
	case calls.Receive:
		replace(call, &c, &c.From)
	case calls.Answer:
		replace(call, &c, &c.Err)
	case calls.Follow:
		replace(call, &c, &c.Leader)
	case calls.Find:
		cleanMembers(c.Configuration.Members)
	case calls.Line:
		for i := range c.Args {
			clean(&c.Args[i].Key, &c.Args[i].Value)
		}
		replace(call, &c, &c.Message)
	case calls.Mark:
		replace(call, &c, &c.Text)
	}
}

// replace cleans the texts of c, a copy of call. It only allocates a new call if one has changed.
func replace[C calls.Call, S ~string](call *calls.Call, c *C, texts ...*S) {
	if clean(texts...) {
		*call = *c
	}
}

func cleanEntry(e *calls.Entry) {
	clean(&e.Label)
	cleanMembers(e.Members)
}

func cleanMembers(members []calls.Member) {
	for i := range members {
		clean(&members[i].ID)
		clean(&members[i].Address)
	}
}

func clean[S ~string](texts ...*S) (changed bool) {
	for _, s := range texts {
		if cleaned := S(frames.Clean(string(*s))); cleaned != *s {
			*s, changed = cleaned, true
		}
	}
	return changed
}
