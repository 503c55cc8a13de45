// Package keys defines key maps: which key does what, with an explanation. The cockpit, its
// help, its footer and the docs all use the same maps, so they always agree.
package keys

import (
	"slices"
	"strings"
)

// Verb names what a key does: "step", "go to". It is empty for unused keys.
type Verb string

// Binding is a verb with its keys.
type Binding struct {
	Verb  Verb     // required
	Keys  []string // names of Bubble Tea, like "j", "shift+tab", "space"
	Short string   // for the footer; empty if not shown there
	Help  string   // a short explanation; required if the help lists the map
}

// Map has the keys of the whole cockpit, a pane or a dialog.
type Map struct {
	Name     string // shown in the help
	Bindings []Binding
}

// Verb returns the verb of a key, or "".
func (m *Map) Verb(key string) Verb {
	for i := range m.Bindings {
		if slices.Contains(m.Bindings[i].Keys, key) {
			return m.Bindings[i].Verb
		}
	}
	return ""
}

// symbols has the keys that are not shown by their names.
var symbols = map[string]string{"up": "↑", "down": "↓", "left": "←", "right": "→", "pgup": "PgUp", "pgdn": "PgDn", "pgdown": "PgDn"}

// Shown returns the keys of a binding for people: "j ↓".
func (b Binding) Shown() string {
	out := make([]string, len(b.Keys))
	for i, k := range b.Keys {
		out[i] = k
		afterModifiers := strings.LastIndex(k, "+") + 1
		if symbol, ok := symbols[k[afterModifiers:]]; ok {
			out[i] = k[:afterModifiers] + symbol
		}
	}
	return strings.Join(out, " ")
}
