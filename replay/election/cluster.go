package election

import "raftscope/sm/catalog"

// Node has the logs that a node can vote with next. Raft votes from memory, so they differ during a write, and after a store has
// reported an error.
type Node struct {
	Name    string
	Written Log // in memory, once the write in flight has succeeded
	Cached  Log // in memory now, and so after that write has failed
	Disk    Log // after a crash and a restart

	Fallback Config // what a truncation of its newest configuration returns it to
	Leads    bool

	Durable    *Node // what a power cut would leave of it; nil if all of its writes are synced
	HasOldTerm bool  // it has forgotten the term of its own entries, so it follows a leader that is older than these
}

// AtRest returns a node that only has the log on its disk.
func AtRest(name string, log Log) Node {
	return Node{Name: name, Written: log, Cached: log, Disk: log, Fallback: log.Config}
}

func (n *Node) logs() []Log { return []Log{n.Written, n.Cached, n.Disk} }

// Keeps reports whether the node has the entry, whatever becomes of its write, its process or its power.
func (n *Node) Keeps() bool {
	return n.Written.Has && n.Cached.Has && n.Disk.Has && (n.Durable == nil || n.Durable.Keeps())
}

// vote grants a vote if one of the node's logs does.
func (n *Node) vote(candidate string, end catalog.Position) Answer {
	if n.Cached.Vote(candidate, end) == Granted || n.Disk.Vote(candidate, end) == Granted {
		return Granted
	}
	return n.Written.Vote(candidate, end)
}

// Cluster is all nodes at one moment, including those that are down. Winners only needs Nodes.
type Cluster struct {
	Nodes []Node

	Entry      catalog.Position // the entry in question
	Committed  catalog.Position // an entry that is known to be committed, the newer the better; may be zero
	InFlight   []Log            // logs without the entry that votes or requests in flight can still bring about
	Incomplete bool             // the log of a voter is not known
	Unsound    bool             // a node may break the rules for terms and votes, so nothing is safe
}

// Node returns the node with a name. One that does not exist yet has an empty log.
func (c *Cluster) Node(name string) *Node {
	for i := range c.Nodes {
		if c.Nodes[i].Name == name {
			return &c.Nodes[i]
		}
	}
	return &Node{Name: name}
}
