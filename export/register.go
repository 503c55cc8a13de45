package export

import (
	"math"

	"raftscope/sm"
)

// register has a Ref for every machine so far, in 8 bytes. A link can name a machine of any age: a leader sends old entries to a
// follower that was down.
type register struct {
	pages map[sm.ID]*page // by the first ID; a damaged recording has gaps
	kinds []*sm.Kind
	nodes []string
	node  map[string]uint16 // positions in nodes
}

const pageLen = 64

type page [pageLen]struct {
	root uint32 // how much lower the ID of its root is
	kind uint16 // 1 + its position in kinds; zero if there is no such machine
	node uint16
}

// add registers a machine as its own root. It returns false if there are too many nodes.
func (r *register) add(id sm.ID, kind int, node string) bool {
	n, ok := r.node[node]
	if !ok {
		if len(r.nodes) > nodesMax {
			return false
		}
		n = uint16(len(r.nodes))
		r.node[node], r.nodes = n, append(r.nodes, node)
	}
	p := r.pages[id-id%pageLen]
	if p == nil {
		p = new(page)
		r.pages[id-id%pageLen] = p
	}
	p[id%pageLen].kind, p[id%pageLen].node = uint16(kind+1), n
	return true
}

// setRoot gives a known machine an older root. It returns false if that is too old.
func (r *register) setRoot(id, root sm.ID) bool {
	if id-root > math.MaxUint32 {
		return false
	}
	r.pages[id-id%pageLen][id%pageLen].root = uint32(id - root)
	return true
}

func (r *register) ref(id sm.ID) Ref {
	p := r.pages[id-id%pageLen]
	if p == nil || p[id%pageLen].kind == 0 {
		return Ref{ID: id}
	}
	s := p[id%pageLen]
	return Ref{ID: id, Kind: r.kinds[s.kind-1], Node: r.nodes[s.node], Root: id - sm.ID(s.root)}
}
