package inspect

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strconv"
	"strings"

	"raftscope/recorder/strip"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

// FSMData is the contents of a node's state machine. Those of a node that is down are from the end of its life.
type FSMData struct {
	Pairs   []KeyValue // sorted by key
	Applied uint64     // the last entry that it has applied or restored
	Hash    string     // the state hash that the node has recorded, if Pairs have the same one
	Cut     bool       // a long key or value is cut, so Pairs have no hash
	Unknown string     // why the events do not tell the contents. Then there are no Pairs

	partial bool // Pairs are only those that the newest entries have set
}

// KeyValue is a key and its value as labels show them: quoted if necessary, and cut if long.
type KeyValue struct{ Key, Value string }

func (p KeyValue) String() string { return p.Key + " = " + p.Value }

// DataOf derives a node's data from the entries that it has applied, and from those behind its snapshot. It reads a long run part
// by part, and fails like window.Scan.
func DataOf(ctx context.Context, v replay.View, node string) (FSMData, error) {
	h := dataLineage{left: math.MaxInt, past: &longPast{ctx: ctx, end: v}}
	d := h.data(v, node)
	return d, h.past.err
}

// dataOf is DataOf, but looks at no more than limit machines, and loads nothing.
func dataOf(v replay.View, node string, limit int) FSMData {
	if !window.IsExactFrom(v, 0) { // older entries have gaps, and would give old values
		limit = min(limit, len(window.OnlyPart(v).Born(v.ByKindOn(catalog.Entry, node))))
	}
	h := dataLineage{left: limit, writes: make([]dataChange, 0, glimpseEntries)}
	return h.data(v, node)
}

func (h *dataLineage) data(v replay.View, node string) FSMData {
	life := v.Newest(catalog.Node, node)
	switch {
	case v.Records().ExternalNodes || !v.Records().Raft:
		return FSMData{Unknown: "not recorded: the FSM is the application's own"}
	case !life.Known():
		return FSMData{Unknown: "not known before the node starts"}
	}
	h.trace(v, life, math.MaxUint64)
	values := make(keyValues, min(len(h.writes), glimpseEntries))
	if values.apply(h.writes, h.left < 0); h.past != nil {
		h.applyStretches(values)
	}
	if h.unknown != "" {
		return FSMData{Unknown: h.unknown}
	}
	d := FSMData{Pairs: values.pairs(), Applied: v.Node(node).Applied, partial: h.left < 0}
	if d.Applied == 0 {
		d.Applied = life.Number(catalog.AttrData)
	}
	if !d.partial && !strip.IsKeyed(h.hash) {
		d.check(cmp.Or(h.hash, emptyHash))
	}
	return d
}

// emptyHash is the state hash without any key.
const emptyHash = "0000000000000000"

// check compares the pairs with a recorded state hash, and drops them if they differ.
func (d *FSMData) check(recorded string) {
	var hash uint64
	for _, p := range d.Pairs {
		if isCut(p.Key) || isCut(p.Value) {
			d.Cut = true
			return
		}
		hash ^= catalog.HashOfPair(unquote(p.Key), unquote(p.Value))
	}
	if want, err := strconv.ParseUint(recorded, 16, 64); err != nil || hash != want {
		*d = FSMData{Unknown: "not known: the recorded entries do not give the node's state hash"}
		return
	}
	d.Hash = recorded
}

// dataLineage follows data back in time, until it was empty: through the entries of a life to the snapshot that it has restored or the
// data that it has found on disk, and then through the life that has made those.
type dataLineage struct {
	writes  []dataChange // the newest first
	hash    string       // the newest recorded one
	left    int          // how many more machines it may look at; negative if it has given up
	unknown string
	past    *longPast // nil if it only looks at one timeline. Otherwise it notes stretches instead of writes
}

// appliedRange is the entries that a life has applied between two positions: those after one index, up to another.
type appliedRange struct {
	node          string
	born          int // the position of the life's birth
	from, to      int
	covered, upTo uint64
	hasHash       bool // the lineage had a hash from a later stretch
}

// longPast is what a lineage needs for a run of any length.
type longPast struct {
	ctx       context.Context
	end       replay.View
	stretches []appliedRange // the newest first
	err       error
}

// at returns the moment after a number of events. t is the timeline that has led there.
func (h *dataLineage) at(t *replay.Timeline, events int) replay.View {
	if h.past != nil && !window.IsExactFrom(t.View(), events) {
		v, err := window.LoadBetween(h.past.ctx, h.past.end, events, events)
		if t = v.Timeline(); err != nil {
			h.past.err, h.unknown = err, err.Error()
		}
	}
	return t.At(events)
}

// applyStretches applies the writes of all stretches, the oldest first. So only the keys need to fit into memory.
func (h *dataLineage) applyStretches(to keyValues) {
	for _, s := range slices.Backward(h.past.stretches) {
		if h.past.err != nil {
			return
		}
		h.past.err = window.ScanBetween(h.past.ctx, h.past.end, s.from, s.to, func(p window.Part) error {
			part := dataLineage{left: math.MaxInt}
			s.from = p.From
			part.entries(p.View, s)
			for i, w := range part.writes { // a label keeps the texts of a whole frame in memory
				part.writes[i].KeyValue = KeyValue{strings.Clone(w.Key), strings.Clone(w.Value)}
			}
			to.apply(part.writes, false)
			if h.unknown = cmp.Or(part.unknown, h.unknown); !s.hasHash {
				h.hash = cmp.Or(part.hash, h.hash)
			}
			return nil
		})
	}
}

// spend reports whether the lineage may look at one more machine.
func (h *dataLineage) spend() bool {
	h.left--
	return h.left >= 0 && h.unknown == ""
}

// trace adds what has made the data of a life, without its entries after upTo. Each turn is at an earlier event.
func (h *dataLineage) trace(v replay.View, life replay.MachineView, upTo uint64) {
	for life.Known() && h.spend() {
		restore := h.lastRestore(v, life)
		s := appliedRange{node: life.Node(), born: life.BornEvent(), from: life.BornEvent(), to: v.Events(), upTo: upTo, hasHash: h.hash != ""}
		if restore.Known() {
			s.from, s.covered = restore.BornEvent(), restore.Number(catalog.AttrIndex)
		}
		if h.past != nil {
			h.past.stretches = append(h.past.stretches, s)
		} else {
			h.entries(v, s)
		}
		switch found := life.Text(catalog.AttrHash); {
		case h.left < 0 || h.unknown != "":
			return
		case restore.Known():
			h.hash = cmp.Or(h.hash, restore.Text(catalog.AttrHash))
			v, life, upTo = h.snapshotOf(h.at(v.Timeline(), restore.BornEvent()), restore)
		case life.Text(catalog.AttrUntracked) != "":
			h.unknown = "not known: the older entries of its log are not recorded"
		case found != "" && found != emptyHash:
			h.hash, upTo = cmp.Or(h.hash, found), math.MaxUint64
			v, life = h.lifeThatLeft(v.Timeline(), life, found)
		default:
			return
		}
	}
}

// lastRestore returns the last restore that has replaced the data of a life, or the zero view.
func (h *dataLineage) lastRestore(v replay.View, life replay.MachineView) replay.MachineView {
	for _, m := range slices.Backward(v.ByKindOn(catalog.Restore, life.Node())) {
		if m.BornEvent() < life.BornEvent() || !h.spend() {
			break
		}
		if r := v.Of(m); r.StateName() == catalog.Done || r.DoneAnyway() {
			return r
		}
	}
	return replay.MachineView{}
}

// entries adds the entries of a stretch, up to a view. A node applies entries in the order of their births.
func (h *dataLineage) entries(v replay.View, s appliedRange) {
	for _, m := range slices.Backward(v.ByKindOn(catalog.Entry, s.node)) {
		_, index, _ := m.Position()
		if m.BornEvent() < s.born || index <= s.covered || !h.spend() {
			return
		}
		entry := v.Of(m)
		event, _, applied := entry.Entered(catalog.EntryApplied)
		if !applied || event < s.from || index > s.upTo {
			continue
		}
		h.hash = cmp.Or(h.hash, entry.Text(catalog.AttrHash))
		if entry.Text(catalog.AttrType) != catalog.TypeCommand {
			continue
		}
		w, unknown := writeOf(v, entry, event)
		h.writes, h.unknown = append(h.writes, w), unknown
	}
}

// snapshotOf finds the life that has taken the snapshot of a restore, and the last entry in it. Copies of a snapshot have no hash.
func (h *dataLineage) snapshotOf(v replay.View, restore replay.MachineView) (_ replay.View, life replay.MachineView, upTo uint64) {
	hash := restore.Text(catalog.AttrHash)
	if hash == emptyHash {
		return v, life, 0
	}
	for _, m := range slices.Backward(v.ByKind(catalog.Snapshot)) {
		if !h.spend() {
			return v, life, 0
		}
		s := v.Of(m)
		own, index := s.Text(catalog.AttrHash), s.Number(catalog.AttrIndex)
		if own != "" && (own == hash || hash == "" && index == restore.Number(catalog.AttrIndex)) { // a restore that fails at its end has no hash
			h.hash = cmp.Or(h.hash, own)
			then := h.at(v.Timeline(), m.BornEvent())
			return then, then.Newest(catalog.Node, m.Node()), index
		}
	}
	if first := v.Timeline().FirstEvent(); h.past != nil && first > 0 && h.unknown == "" { // a window only has the newest snapshots
		return h.snapshotOf(h.at(v.Timeline(), first), restore)
	}
	h.unknown = "not known: it comes from a snapshot whose contents these events do not show, such as a forged one"
	return v, life, 0
}

// lifeThatLeft finds the earlier life whose data a life has found on disk, at its end.
func (h *dataLineage) lifeThatLeft(t *replay.Timeline, life replay.MachineView, hash string) (replay.View, replay.MachineView) {
	for {
		v := h.at(t, life.BornEvent())
		if life = v.Newest(catalog.Node, life.Node()); !life.Known() {
			h.unknown = "not known: the events do not say where the data on its disk comes from"
		}
		if !h.spend() {
			return v, replay.MachineView{}
		}
		if v.Node(life.Node()).Hash == hash || h.crashedInRestore(v, life) {
			return v, life
		}
	}
}

// crashedInRestore reports whether a life has ended with a restore that has replaced its data, but has recorded no hash.
func (h *dataLineage) crashedInRestore(v replay.View, life replay.MachineView) bool {
	r := h.lastRestore(v, life)
	return r.Known() && r.DoneAnyway()
}
