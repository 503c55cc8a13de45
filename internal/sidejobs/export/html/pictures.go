package html

import (
	"context"
	"html/template"
	"slices"

	"raftscope/internal/draw"
	"raftscope/internal/explain/report"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// pictureMax is the largest picture on a page, in bytes.
const pictureMax = Budget / 16

// picture is an SVG element. It is empty if there is no picture.
type picture = template.HTML

// inline is the only place where something from a recording becomes markup without html/template. Package draw has escaped it.
func inline(s *draw.Scene) picture {
	if svg := s.Inline(); len(svg) <= pictureMax {
		return picture(svg)
	}
	return ""
}

// first is what the reader should look at first. It is what "raftscope report" is about.
type first struct {
	Ref     *ref
	Why     string
	Picture picture
}

func (b *builder) first(n *run) *first {
	if n.pick == nil {
		return nil
	}
	f := &first{Ref: b.ref(n.pick), Why: n.pickWhy, Picture: b.pictureOf(n.pick)}
	if h := b.headlineOf(n.pick); f.Picture == "" {
		f.Picture = inline(draw.Tree(b.v, n.pick, draw.Options{Title: sentences(h.Text, h.More)}))
	}
	return f
}

// pictureOf returns a picture that shows more about a machine than its tree: the logs before and after, or the messages.
func (b *builder) pictureOf(m *replay.Machine) picture {
	if moments := report.Moments(b.v, m); moments != nil {
		return inline(draw.Logs(moments, draw.Options{Title: b.headlineOf(m).Text, Nodes: b.pictureNodes()}))
	}
	if _, took := b.v.Motion(b.v.Of(m)); m.Kind().Model() == catalog.Election && took > 0 {
		return b.messagesBetween(m.Born(), m.Born()+took, b.pictureOfRun(b.headlineOf(m).Text))
	}
	return ""
}

// pictureNodes returns the nodes that pictures show, or nil for all.
func (b *builder) pictureNodes() []string {
	if nodes := b.v.Roster(); len(nodes) > lanesMax {
		return nodes[:lanesMax]
	}
	return nil
}

// pictureOfRun returns the options for a picture of the whole cluster. It gets a plain title where its own would confuse:
// after a shutdown it reports an outage, and it has violations in their short form.
func (b *builder) pictureOfRun(plain string) draw.Options {
	o := draw.Options{Nodes: b.pictureNodes()}
	if b.v.CountBroken("") > 0 || !slices.ContainsFunc(b.v.Nodes(), func(node string) bool { return b.v.Node(node).Up }) {
		o.Title = plain
	}
	return o
}

// messages returns a picture of the messages in the part of the run in which something went wrong.
func (b *builder) messages() picture {
	if !b.hasCluster() {
		return ""
	}
	var from sm.Time
	if b.from > 0 { // what went wrong earlier is not on this page
		from = b.t.At(b.from).Now()
		if i := b.t.NextNotable(b.from-1, 1); i >= 0 && i < b.v.Events() {
			from = b.t.At(i).Now()
		}
	}
	return b.messagesBetween(from, 0, b.pictureOfRun("The messages between the nodes"))
}

// messagesBetween returns the picture of draw.Messages. A page does without it if that time cannot be loaded.
func (b *builder) messagesBetween(from, to sm.Time, opt draw.Options) picture {
	s, err := draw.Messages(context.Background(), b.v, from, to, opt)
	if err != nil {
		return ""
	}
	return inline(s)
}

func (b *builder) hasCluster() bool { return b.t.HasRoles() && len(b.v.Nodes()) > 0 }
