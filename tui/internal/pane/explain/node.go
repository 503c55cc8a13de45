package explain

import (
	"strconv"

	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/theme"
)

// node writes about a node: what it does now, and how far its log is.
func (p *page) node(name string) {
	m := p.s.Machine()
	n := p.v.Node(name)
	if !m.Known() {
		p.text(theme.Strong, name)
		p.gap()
		switch narrate.Down(p.v, n) {
		case narrate.NotKnown:
			p.text(theme.Ink, "The start of this node is not in the recording.")
		case narrate.NotRecorded:
			p.text(theme.Ink, "This server is not recorded: "+narrate.Doing(p.v, name).Text+". You only see its messages to and from the others.")
		default:
			p.text(theme.Ink, "This node has not started yet.")
		}
		return
	}
	if n.Unseen {
		n.Role = narrate.NotRecorded
	}
	p.title(name+" "+n.Role, m)
	p.why(m)
	p.gap()
	if is := narrate.Doing(p.v, name).Text; n.Up && is != "" {
		p.pair(theme.Soft, "doing", theme.Ink, is)
	}
	p.number("term", n.Term)
	span := p.v.LogSpan(name)
	p.pair(theme.Soft, "log", theme.Ink, log(span))
	if span.Stored < span.Last {
		p.number("on disk up to", span.Stored)
	}
	p.number("committed up to", n.Commit)
	p.number("applied up to", n.Applied)
}

func (p *page) number(name string, n uint64) {
	p.pair(theme.Soft, name, theme.Ink, strconv.FormatUint(n, 10))
}

// log says which entries a node has.
func log(s replay.LogSpan) string {
	text := "empty"
	if s.Last > 0 {
		text = catalog.Range{First: s.First, Last: s.Last}.Text()
	}
	if s.Untracked.Last > 0 {
		text += ", and untracked " + s.Untracked.Text()
	}
	if s.Covered() > 0 {
		text += ", snapshot up to " + strconv.FormatUint(s.Covered(), 10)
	}
	return text
}
