package inspect

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/recorder/strip"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// This file reads the labels of package kv, and repeats what its store does. The state hash shows if the two disagree.

// dataChange is what an entry has done to the data.
type dataChange struct {
	KeyValue
	verb  string
	fault string // the verb of a catalog.Fault
}

// writeOf reads an entry that was applied at an event. If it cannot, it says why.
func writeOf(v replay.View, entry replay.MachineView, applied int) (w dataChange, unknown string) {
	if _, clipped := strip.ParseClipped(entry.Label()); clipped {
		return w, "not known: the recording leaves out the payload"
	}
	request := catalog.ParseRequest(entry.Label())
	args := request.Args
	if at := len(args) - len(" #") - len(emptyHash); at > 0 && strings.HasPrefix(args[at:], " #") && !strings.HasSuffix(args, `"`) {
		args = args[:at] // the hash after a text that is cut
	}
	w, ok := dataChange{verb: request.Verb, fault: faultOf(v.Timeline(), entry, applied)}, true
	switch at := strings.LastIndexByte(args, ' '); {
	case w.verb == catalog.VerbDelete:
		w.Key = args
	case w.verb == catalog.VerbAdd && at > 0:
		w.KeyValue = KeyValue{args[:at], args[at+1:]}
	case w.verb == catalog.VerbSet:
		w.KeyValue, ok = splitSet(v, entry, args)
	default:
		ok = false
	}
	if !ok {
		return w, "not known: entry " + entry.Subject() + " is no write of raftscope's key-value store"
	}
	return w, ""
}

// splitSet splits KEY=VALUE. Both can contain "=". Then the client's request tells, because it has a space after the key.
func splitSet(v replay.View, entry replay.MachineView, args string) (p KeyValue, ok bool) {
	quoted := ""
	if strings.HasPrefix(args, `"`) {
		quoted, _ = strconv.QuotedPrefix(args)
	}
	for at := len(quoted); at < len(args); at++ {
		if args[at] != '=' {
			continue
		}
		if !ok {
			p, ok = KeyValue{args[:at], args[at+1:]}, true
			if !strings.Contains(p.Value, "=") {
				break
			}
		} else if call := v.Writer(entry.Machine); call.Known() && catalog.ParseRequest(call.Label()).HasKey(args[:at]) {
			return KeyValue{args[:at], args[at+1:]}, true
		}
	}
	return p, ok
}

// faultOf returns the fault that has hit an entry when it was applied at an event. It can have been applied before, too.
func faultOf(t *replay.Timeline, entry replay.MachineView, applied int) string {
	if entry.Text(catalog.AttrFault) == "" {
		return ""
	}
	then := t.At(applied).Of(entry.Machine)
	before, _, _ := then.Entered(catalog.EntryApplied)
	if facts.SetAt(then, catalog.AttrFault) > before {
		return then.Fault().Verb
	}
	return ""
}

// keyValues has the value of each key that was written. That of a deleted key is "", since an empty value is quoted.
type keyValues map[string]string

// apply applies writes, which are the newest first. If they are partial, the data had unknown keys before.
func (all keyValues) apply(writes []dataChange, partial bool) {
	for _, w := range slices.Backward(writes) {
		value, ok := w.Value, w.fault != catalog.FaultFails && w.fault != catalog.FaultFailed
		if old, known := all[w.Key]; ok && w.verb == catalog.VerbAdd {
			value, ok = add(cmp.Or(old, "0"), w.Value)
			ok = ok && (known || !partial)
		}
		if ok && w.fault == catalog.FaultCorrupted {
			value = corrupt(value)
		}
		if ok {
			all[w.Key] = value
		}
	}
}

// pairs returns the keys that exist, in order.
func (all keyValues) pairs() []KeyValue {
	pairs := make([]KeyValue, 0, len(all))
	for key, value := range all {
		if value != "" {
			pairs = append(pairs, KeyValue{key, value})
		}
	}
	slices.SortFunc(pairs, func(a, b KeyValue) int { return cmp.Compare(a.Key, b.Key) })
	return pairs
}

// add is kv.Add. It fails if a text is no number, or if the sum is out of range.
func add(value, number string) (sum string, ok bool) {
	a, errA := strconv.ParseInt(value, 10, 64)
	b, errB := strconv.ParseInt(number, 10, 64)
	return strconv.FormatInt(a+b, 10), errA == nil && errB == nil && (a+b > a) == (b > 0)
}

// corrupt returns the wrong value of kv.Store.Corrupt.
func corrupt(value string) string {
	switch next, isNumber := add(value, "1"); {
	case isNumber:
		return next
	case isCut(value):
		head, size, _ := strings.CutLast(strings.TrimSuffix(value, " B)"), "...(")
		longer, _ := add(size, "1")
		return withSize(head, longer)
	case len(unquote(value)) == shownMax:
		return withSize(value, strconv.Itoa(shownMax+1))
	case value == `""`:
		return "?"
	case strings.HasPrefix(value, `"`):
		return strconv.Quote(unquote(value) + "?")
	}
	return value + "?"
}

// shownMax is how many bytes of a text a label has.
const shownMax = 60

func withSize(head, bytes string) string { return head + "...(" + bytes + " B)" }

// isCut reports whether a label has only the beginning of a text, like abc...(70 B). Other texts with a space end in a quote.
func isCut(shown string) bool { return strings.HasSuffix(shown, " B)") }

func unquote(shown string) string {
	if strings.HasPrefix(shown, `"`) {
		shown, _ = strconv.Unquote(shown)
	}
	return shown
}
