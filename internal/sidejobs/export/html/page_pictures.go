package html

import (
	"context"
	"html/template"
	"slices"

	"raftscope/internal/draw"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/report"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// pictureMax is the largest picture on a page, in bytes.
const pictureMax = Budget / 16

// inlineSVG is an SVG element. It is empty if there is no picture.
type inlineSVG = template.HTML

// inline is the only place where something from a recording becomes markup without html/template. Package draw has escaped it.
func inline(s *draw.Scene) inlineSVG {
	if svg := s.Inline(); len(svg) <= pictureMax {
		return inlineSVG(svg)
	}
	return ""
}

// featuredSection is what the reader should look at first. It is what "raftscope report" is about.
type featuredSection struct {
	Ref     *machineRef
	Why     string
	Picture inlineSVG
}

// featuredSection returns nil if there is no pick. It fails like window.WithLifetime.
func (b *pageBuilder) featuredSection(ctx context.Context, pick report.PickedOperation) (*featuredSection, error) {
	if pick.Operation.ID == 0 {
		return nil, nil
	}
	if _, err := b.loadStories(ctx, pick.Operation); err != nil {
		return nil, err
	}
	m := b.v.Machine(sm.ID(pick.Operation.ID)).Machine
	if m == nil {
		return nil, nil
	}

	f := &featuredSection{Ref: b.ref(m), Why: pick.Why, Picture: b.pictureOf(m)}
	if h := b.headlineOf(m); f.Picture == "" {
		f.Picture = inline(draw.Tree(b.v, m, draw.Options{Title: sentences(h.Text, h.More)}))
	}
	return f, nil
}

// pictureOf returns a picture that shows more about a machine than its tree: the logs before and after, or the messages.
func (b *pageBuilder) pictureOf(m *replay.Machine) inlineSVG {
	if moments, _ := report.Moments(context.Background(), b.v, m); moments != nil { // a page does without what it cannot load
		return inline(draw.Logs(moments, draw.Options{Title: b.headlineOf(m).Text, Nodes: b.pictureNodes(), Index: report.IndexOf(b.v, m)}))
	}
	if _, took := b.v.Motion(b.v.Of(m)); m.Kind().Model() == catalog.Election && took > 0 {
		return b.messagesBetween(m.Born(), m.Born()+took, b.pictureOfRun(b.headlineOf(m).Text))
	}
	return ""
}

// pictureNodes returns the nodes that pictures show, or nil for all.
func (b *pageBuilder) pictureNodes() []string {
	if nodes := b.v.Roster(); len(nodes) > lanesMax {
		return nodes[:lanesMax]
	}
	return nil
}

// pictureOfRun returns the options for a picture of the whole cluster. It gets a plain title where its own would confuse:
// after a shutdown it reports an outage, and it has violations in their short form.
func (b *pageBuilder) pictureOfRun(plain string) draw.Options {
	o := draw.Options{Nodes: b.pictureNodes()}
	if b.v.CountBroken("") > 0 || !slices.ContainsFunc(b.v.Nodes(), func(node string) bool { return b.v.Node(node).Up }) {
		o.Title = plain
	}
	return o
}

// firstEventFinder finds the first notable event of the part that a page shows, or else the beginning of that part.
type firstEventFinder struct {
	at                 sm.Time
	isBegun, isNotable bool
}

func (o *firstEventFinder) read(p window.Part) {
	t := p.Timeline()
	if !o.isBegun {
		o.at, o.isBegun = t.At(p.From).Now(), true
	}
	if i := t.NextNotable(p.From-1, 1); !o.isNotable && i >= 0 && i < p.Events() {
		o.at, o.isNotable = t.At(i).Now(), true
	}
}

// messages returns a picture of the messages in the part of the run in which something went wrong.
func (b *pageBuilder) messages(n *runScan) inlineSVG {
	if !b.hasCluster() {
		return ""
	}
	var from sm.Time
	if b.from > 0 { // what went wrong earlier is not on this page
		from = n.firstEvent.at
	}
	opt := b.pictureOfRun("The messages between the nodes")
	if worst, ok := n.Outcome.Worst(); ok {
		opt.Moment = triggerOf(worst, b.v.Now())
	}
	return b.messagesBetween(from, 0, opt)
}

// triggerOf returns the time of the last fault that has led to some harm, or else that of the harm. It is 0 if the harm is only
// known at the end of the run.
func triggerOf(x outcome.Item, end sm.Time) (at sm.Time) {
	for _, e := range x.After {
		at = max(at, e.At)
	}
	if at == 0 && x.From < end {
		return x.From
	}
	return at
}

// messagesBetween returns the picture of draw.Messages. A page does without it if that time cannot be loaded.
func (b *pageBuilder) messagesBetween(from, to sm.Time, opt draw.Options) inlineSVG {
	s, err := draw.Messages(context.Background(), b.v, from, to, opt)
	if err != nil {
		return ""
	}
	return inline(s)
}

func (b *pageBuilder) hasCluster() bool { return b.t.Records().Roles && len(b.v.Nodes()) > 0 }
