package draw

import (
	"slices"
	"strconv"

	"raftscope/internal/explain/logdiff"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Logs draws the logs of all nodes at one or several moments, which are next to each other in order of
// time. It strikes out the entries that a node had at the moment before and has no longer. If a node wins an election at one
// of several moments, it says so, and marks the voters.
func Logs(moments []replay.View, opt Options) *Scene {
	moments = slices.SortedStableFunc(slices.Values(moments), func(a, b replay.View) int { return a.Events() - b.Events() })
	p := logsPicture{Scene: new(Scene), panels: make([]logsPanel, len(moments)), focus: opt.Index}
	p.read(moments, opt.Nodes)
	p.arrange()
	title := opt.title(p.finding())
	p.W = min(max(p.W, 640, 2*margin+titleStyle.Width(title.Text)), max(p.W, pageWidth))
	note := title.More
	if p.last > 0 {
		note += " Bold numbers are terms."
	}
	if p.focus > 0 && !p.texts {
		note += " This is about entry " + strconv.FormatUint(p.focus, 10) + "."
	}
	y := drawHeading(p.Scene, narrate.Headline{Text: title.Text}, "", note, opt.File) + 14
	for i := range p.panels {
		p.header(&p.panels[i], y)
	}
	y += 34
	for _, name := range p.names {
		p.Text(margin, y+p.boxH/2+5, p.nameStyle.Cut(clean(name), p.nameW), p.nameStyle)
		below := 0.0
		for i := range p.panels {
			below = max(below, p.row(i, name, y))
		}
		y += p.boxH + below + p.gap
	}
	p.H = p.legend(y+14) + margin - 8
	p.Desc = p.describe()
	return p.Scene
}

// logsPicture is a picture of logs while it is drawn.
type logsPicture struct {
	*Scene
	panels []logsPanel
	names  []string // the nodes, one per row
	focus  uint64   // see Options.Index

	indexWindow
	nameW     float64 // room for the names of the nodes
	nameStyle Style
	boxH      float64
	gap       float64 // between two rows
	texts     bool    // the boxes say what the entries do
	marks     logMarks
}

// logsPanel has the logs at one moment.
type logsPanel struct {
	logdiff.Logs
	time   string                             // "3.330 s"
	won    wonElection                        // only if there are several moments
	stateW float64                            // room for the states of the nodes, which are before their boxes
	x      float64                            // of the first box
	gone   map[*logdiff.NodeLog]catalog.Range // what each node has no longer
}

// read reads the logs at all moments.
func (p *logsPicture) read(moments []replay.View, names []string) {
	p.names = names
	for i, v := range moments {
		p.panels[i].Read(v, clean)
		if roster := v.Roster(); len(names) == 0 && len(roster) > len(p.names) {
			p.names = roster
		}
	}
	decimals := 3
	for i := range moments[:max(0, len(moments)-1)] {
		if seconds(moments[i].Now(), decimals) == seconds(moments[i+1].Now(), decimals) {
			decimals = 6
		}
	}
	for i := range p.panels {
		l := &p.panels[i]
		l.time, l.gone = seconds(moments[i].Now(), decimals), make(map[*logdiff.NodeLog]catalog.Range)
		if len(moments) > 1 {
			l.won = victoryAt(moments[i])
		}
		for k := range l.Nodes {
			n := &l.Nodes[k]
			if l.gone[n] = n.Truncated; i > 0 {
				l.gone[n] = l.Removed(&p.panels[i-1].Logs, n.Name)
			}
		}
	}
}

// nodes yields the nodes of the picture, at each moment.
func (p *logsPicture) nodes(yield func(*logsPanel, *logdiff.NodeLog) bool) {
	for i := range p.panels {
		for _, name := range p.names {
			if n := p.panels[i].Find(name); n != nil && !yield(&p.panels[i], n) {
				return
			}
		}
	}
}
