package facts

import (
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// LeftEntries reports whether the leader had more entries than fitted into a request.
func LeftEntries(v replay.View, request *replay.Machine) bool {
	m := v.Of(request)
	return m.Number(catalog.AttrEntries) > 0 && ViewBefore(v, m).LogSpan(m.Node()).Stored > LastIndexOf(m)
}
