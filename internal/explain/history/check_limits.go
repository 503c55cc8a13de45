package history

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// With the command forge, a user writes a node's log. It may then have writes that no client
// made, and lack others. The check leaves out the keys that its entries write. A wipe invents
// no write, and real disks suffer it too, so it hides nothing.

// forgedLogs is what the check knows about forged logs.
type forgedLogs struct {
	problem string            // why no key can be checked, if so
	keys    map[string]string // the forged entry that writes a key
	upTo    uint64            // forged snapshots write the keys index1, index2, ... up to here
	node    string            // the last node that started with a forged log, if any
	at      int               // event number of that start
}

// Limits for labels, which may come from a malicious file.
const (
	forgedLabelMax = 1 << 10
	forgedKeysMax  = 1 << 17
)

// update adds the forged logs with which nodes started.
func (f *forgedLogs) update(v replay.View) {
	lives := map[string]bool{} // lives that started with a forged log
	life := func(m *replay.Machine) string { return m.Node() + " " + strconv.FormatUint(uint64(m.Life()), 10) }
	for _, m := range v.ByKind(catalog.Node) {
		n := v.Of(m)
		if _, ok := n.Attr(catalog.AttrUntracked); ok {
			f.problem = "the log of " + m.Node() + " was copied, and its older entries are not tracked"
		}
		entries, ok := n.Attr(catalog.AttrForgedEntries)
		if !ok {
			continue
		}
		covered := n.Number(catalog.AttrForgedSnapshot)
		if isWiped := entries.Num == 0 && covered == 0; isWiped {
			continue
		}
		if m.BornEvent() >= f.at {
			f.node, f.at = m.Node(), m.BornEvent()
		}
		f.upTo = max(f.upTo, covered)
		lives[life(m)] = true
	}
	if len(lives) == 0 {
		return
	}
	if f.keys == nil {
		f.keys = map[string]string{}
	}
	for _, m := range v.ByKind(catalog.Entry) {
		if _, loaded := v.Of(m).Attr(catalog.AttrLoaded); loaded && lives[life(m)] {
			f.writes(m)
		}
	}
	for _, m := range v.ByKind(catalog.Restore) {
		r := v.Of(m)
		if lives[life(m)] && r.Text(catalog.AttrWhy) == catalog.WhyStart && r.Number(catalog.AttrIndex) > f.upTo {
			f.problem = "a snapshot of " + m.Node() + " was forged, and nobody told what it holds"
		}
	}
}

// entryHash ends the label of an entry with a long key or value.
var entryHash = regexp.MustCompile(` #[0-9a-f]{16}$`)

// writes adds the key that an entry writes. Labels are "set KEY=VALUE", "add KEY N" and "del KEY". The key
// may contain "=", too, so it adds everything before any "=".
func (f *forgedLogs) writes(m *replay.Machine) {
	name := fmt.Sprintf("entry %s of %s", human.Clip(m.Subject(), commandMax), m.Node())
	label := m.Label()
	if len(label) > forgedLabelMax || len(f.keys) > forgedKeysMax {
		f.problem = name + " was forged, and is too long to be looked at"
		return
	}
	switch request := catalog.ParseRequest(entryHash.ReplaceAllString(label, "")); request.Verb {
	case catalog.VerbDelete:
		f.keys[request.Args] = name
	case catalog.VerbAdd:
		f.keys[request.Args[:max(strings.LastIndexByte(request.Args, ' '), 0)]] = name
	case catalog.VerbSet:
		for i := range len(request.Args) {
			if request.Args[i] == '=' {
				f.keys[request.Args[:i]] = name
			}
		}
	}
}

// why says why the keys with a label cannot be checked. It returns "" if they can.
func (f *forgedLogs) why(key string) string {
	if entry := f.keys[key]; entry != "" {
		return entry + " writes it, and was forged"
	}
	if n, err := strconv.ParseUint(strings.TrimPrefix(key, "index"), 10, 64); err == nil && strings.HasPrefix(key, "index") && n <= f.upTo {
		return "a forged snapshot holds it"
	}
	return ""
}

// isBetweenAnswers reports whether a log was forged between answers that contradict each other, or may do so.
func (f *forgedLogs) isBetweenAnswers(k KeyVerdict, first int) bool {
	if f.node == "" || first >= f.at {
		return false
	}
	return k.Result == NotDecided || k.Offending != nil && f.at < k.Offending.to
}

// limit returns the verdict on a key, unless a forged log makes it void. first is the event at which the key's first call started.
func (f *forgedLogs) limit(k KeyVerdict, first int) KeyVerdict {
	if f.isBetweenAnswers(k, first) {
		k.Result, k.Reason = NotChecked, "the log of "+f.node+" was forged after clients had used it"
	}
	if k.Result == NotChecked {
		return KeyVerdict{Key: k.Key, Calls: k.Calls, Result: NotChecked, Reason: k.Reason}
	}
	return k
}

// setBack returns the name of a user's restore that may have set a key back before an answer that
// no order explains, or "". A restore changes values on purpose, and no client knows to what.
func (h *runSetting) setBack(k *KeyVerdict, calls []*Call) string {
	var answer int
	switch {
	case h.view.Timeline() == nil:
		return ""
	case k.Result == NotDecided: // any answer may be the one
		answer = open
	case k.Result == NotLinearizable && k.Offending != nil:
		answer = k.Offending.to
	default:
		return ""
	}
	for _, m := range h.view.ByKind(catalog.UserRestore) {
		r := h.view.Of(m)
		if m.BornEvent() > answer || r.Text(catalog.AttrStored) == catalog.StoredNever {
			continue
		}
		end := open
		if !r.Open() {
			end = facts.LastMove(r)
		}
		if slices.ContainsFunc(calls, func(c *Call) bool {
			return c.op != opGet && c.Effect != None && c.from < end && (c.index == 0 || c.index > r.Number(catalog.AttrBackup))
		}) {
			return m.Name()
		}
	}
	return ""
}
