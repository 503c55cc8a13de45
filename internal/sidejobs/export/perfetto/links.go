package perfetto

import (
	"strings"

	"raftscope/internal/sidejobs/export"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const flowBytes = 8

// pendingLink is a link of this instant.
type pendingLink struct {
	cause, effect export.Ref
	role          string
}

// flowOf returns the flow that leads from the slice of a machine through its instants. Those of links and answers are odd.
func flowOf(id sm.ID) flowID { return flowID(id) << 1 }

func (w *Writer) newFlow() flowID {
	w.flows++
	return w.flows<<1 | 1
}

func (w *Writer) link(e export.Event) {
	if w.links = append(w.links, pendingLink{e.Cause, e.Of, strings.Clone(e.Key)}); len(w.links) == export.ListMax {
		w.writeLinks()
	}
}

// writeLinks writes the links that wait. Neighbors with the same cause and role share an instant.
func (w *Writer) writeLinks() {
	for links := w.links; len(links) > 0; {
		first, flows := links[0], []flowID{flowOf(links[0].cause.ID)}
		for _, l := range links {
			if l.cause.ID != first.cause.ID || l.role != first.role {
				break
			}
			flows = append(flows, w.newFlow())
		}
		w.linkInstant(first.cause, trackEvent{category: ofLink, name: first.role, flows: flows})
		for i, f := range flows[1:] {
			w.arrive(links[i], f)
		}
		links = links[len(flows)-1:]
	}
	w.links = w.links[:0]
}

// arrive ends the flow of a link. An effect that is older than the link needs an instant, or Perfetto would turn the arrow around.
func (w *Writer) arrive(l pendingLink, f flowID) {
	m := w.open[l.effect.ID]
	if m == nil || m.born < w.out.now || len(m.causes) == export.ListMax || !w.hold(m, flowBytes) {
		w.linkInstant(l.effect, trackEvent{category: ofLink, name: l.role, flows: []flowID{flowOf(l.effect.ID)}, flowEnds: []flowID{f}})
		return
	}
	m.causes = append(m.causes, f)
	// With these roles, the cause waits for the result of this one effect.
	if l.role == catalog.Proposes || l.role == catalog.ArrivesAs || l.role == catalog.StoresBy {
		m.caller = l.cause.ID
	}
}

// linkInstant writes an end of a link. Outside of its machine's slice, it says which machine that is.
func (w *Writer) linkInstant(r export.Ref, m trackEvent) {
	if w.open[r.ID] == nil {
		m.args = []export.Attribute{text(argMachine, r.Name())}
	}
	w.out.instant(w.laneOf(r), m)
}

// answer draws the way back for a machine that is about to end. It ends the arrow of the answer that the machine got, and returns the
// flow of its own answer, if it has one.
func (w *Writer) answer(m *openSlice) []flowID {
	if m.outcome == export.Running || m.outcome == export.Interrupted {
		return nil
	}
	if m.answer != 0 && m.Kind.StateName(m.state) != catalog.Failed { // else the answer may be lost
		w.out.instant(m.lane(), trackEvent{category: ofAnswer, name: "answer", flowEnds: []flowID{m.answer}})
	}
	caller := w.open[m.caller]
	if caller == nil || caller.answer != 0 {
		return nil
	}
	caller.answer = w.newFlow()
	return []flowID{caller.answer}
}
