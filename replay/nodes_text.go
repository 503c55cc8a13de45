package replay

import (
	"cmp"
	"fmt"
	"io"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

// NodesText prints a table of the nodes. It returns w's error.
func (v View) NodesText(w io.Writer) error {
	var tab human.Table
	tab.Right = []bool{1: true, 4: true, 5: true, 6: true, 7: true}
	head := []string{"node", "life", "role", "leader", "term", "last", "commit", "applied"}
	hashes := !v.t.Records().ExternalNodes
	if hashes {
		head = append(head, "state hash")
	}
	all := v.AllVote()
	if !all {
		head = append(head, "member", "configuration")
	}
	tab.Add(head...)
	for _, name := range v.Roster() {
		n := v.Node(name)
		last := entryOrDash(catalog.Position{Term: n.LastTerm, Index: n.Last})
		number := v.numberText
		if n.Life == 0 {
			number = func(uint64) string { return "-" }
		}
		row := []string{name, number(uint64(n.Life)), v.roleText(&n), cmp.Or(n.Leader, "-"), number(n.Term), last,
			number(n.Commit), number(n.Applied)}
		if hashes {
			row = append(row, cmp.Or(n.Hash, "-"))
		}
		if !all {
			row = append(row, v.memberText(name), v.configurationText(name))
		}
		tab.Add(row...)
	}
	for _, name := range v.Nodes() {
		if m := v.Hung(name); m.Known() {
			tab.AddLine(v.hungText(m))
		}
	}
	for _, name := range v.Roster() {
		if d, ok := v.DetourTo(name); ok {
			tab.AddLine(d.String())
		}
		if since := v.DiffersSince(name); since > 0 {
			tab.AddLine(fmt.Sprintf("%s's state differs since entry %d", name, since))
		}
		if d, ok := v.Diverged(name); ok {
			tab.AddLine(d.String())
		}
	}
	return tab.Print(w)
}

// numberText returns a node's term or index. In a trace, 0 only means that no line has revealed it.
func (v View) numberText(n uint64) string {
	if n == 0 && v.t.Records().InferredState {
		return "?"
	}
	return strconv.FormatUint(n, 10)
}

// roleText returns what a node is doing, and what is wrong with it.
func (v View) roleText(n *NodeState) string {
	role := n.Role
	switch {
	case n.Unseen && n.Life > 0:
		return v.LastRole(n.Name) + " when last recorded"
	case n.Unseen:
		return "not recorded"
	case n.Life == 0:
		return "not started"
	case v.Restoring(n.Name).Known():
		role = "restoring its snapshot"
	case role == "" && v.Missing() > 0:
		role = "not known"
	}
	if n.Stopping { // raft has left that role, but its goroutines may still act in it
		role = "shutting down, was " + role
	}
	if v.Newest(catalog.Node, n.Name).Upgraded() {
		role += ", upgraded"
	}
	if n.Frozen {
		role += ", frozen"
	}
	if v.Cache(n.Name).NoSync {
		role += ", no sync"
	}
	if n.Up {
		role += v.diskNote(n.Name) + v.waitNote(n.Name)
	}
	return role
}

// diskNote describes what is wrong with a node's disk.
func (v View) diskNote(node string) (note string) {
	full, unreadable := v.BadDisk(node)
	if full {
		note = ", disk full"
	}
	if unreadable != "" {
		note += ", cannot read " + human.Clip(unreadable, reasonMax)
	}
	return note
}

// memberText returns what a node is in the cluster. If its own leader disagrees with the newest one, it has both answers.
func (v View) memberText(name string) string {
	suffrage := v.Suffrage(name)
	own := v.Node(v.Node(name).Leader)
	members, _ := v.Members(own.Name)
	leads := own.Up && own.Role == catalog.Leader
	if !leads || members == nil || members.Of(name) == suffrage {
		return suffrage
	}
	return fmt.Sprintf("%s for %s, %s for %s", members.Of(name), own.Name, suffrage, v.NewestLeader())
}

// configurationText returns the newest configuration that a node knows.
func (v View) configurationText(name string) string {
	var c Configuration
	c.Newest, c.Committed = v.Members(name)
	switch {
	case c.Newest == nil:
		return "-"
	case c.Newest.Index > 0 && !c.IsCommitted():
		return c.Newest.String() + " (not committed)"
	}
	return c.Newest.String()
}

// BadDisk returns whether a node's disk is full, and the indexes of the entries that the node
// cannot read, joined by commas.
func (v View) BadDisk(node string) (full bool, unreadable string) {
	m := v.Newest(catalog.Node, node)
	if !m.Known() {
		return false, ""
	}
	number, _ := m.Attr(catalog.AttrDiskFull)
	return number.Num != 0, m.Text(catalog.AttrUnreadable)
}

// entryOrDash returns an entry's position, or a dash if there is none.
func entryOrDash(p catalog.Position) string {
	if p == (catalog.Position{}) {
		return "-"
	}
	return TermText(p.Term) + "/" + strconv.FormatUint(p.Index, 10)
}
