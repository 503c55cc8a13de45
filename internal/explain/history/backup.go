package history

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/sm/catalog"
)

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
