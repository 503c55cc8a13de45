package tui

import (
	"io"
	"slices"

	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/code"
	"raftscope/tui/internal/pane/messages"
)

// mainKeys are the keys that are enough for the main job. Each explanation fits one row of 80 columns.
var mainKeys = keyTable{"main keys", []keyBinding{
	{keys: "w", help: "send a write"},
	{keys: "s", help: "step to the next change"},
	{keys: "f", help: "run until what is selected has finished"},
	{keys: "[", help: "go back one step"},
	{keys: "space", help: "run, or stop"},
	{keys: "e", help: "go to the next event that matters, like an election"},
	{keys: "L", help: "start load, and watch the cluster in real time"},
	{keys: "x", help: "inject a fault: crash, partition, slow disk, lost message"},
	{keys: "X", help: "inject a truncation of the log"},
	{keys: "enter", help: "open the row that the arrows select. backspace goes back"},
	{keys: "i", help: "inspect what is selected, with all its fields"},
	{keys: ":", help: "type any command, with completion. To quit, press q"},
}}.doc()

// displaced has the main keys that make room for a mode's own keys, by the name of its map.
var displaced = map[string][]string{
	storyKeys.Name: {"s", "f", "space", "i"},
	wallKeys.Name:  {"s", "f", "space", "e"},
	bugMode:        {"f", "L", "X"},
}

// mouseActions explains the mouse. It is not among the keyMaps, because no key has these names.
var mouseActions = keys.Map{Name: "mouse", Bindings: []keys.Binding{
	{Keys: []string{"click"}, Help: "select a row, a view, a key or a moment. A row's ├ folds it"},
	{Keys: []string{"double click"}, Help: "open a row"},
	{Keys: []string{"right click"}, Help: "show the faults for a row"},
	{Keys: []string{"wheel"}, Help: "scroll. On the timeline, go back or forward one step"},
}}

// firstKeys returns the keys for the first page of the help: those of the mode, which come
// first in maps, and the main keys that work in it.
func firstKeys(maps []keys.Map) keys.Map {
	var first keys.Map
	mode := maps[0]
	if mode.Name != timeKeys.name {
		first.Bindings = slices.Clone(mode.Bindings)
	}
	for _, b := range mainKeys.Bindings {
		key := b.Keys[0]
		works := slices.ContainsFunc(maps, func(m keys.Map) bool { return m.Verb(key) != "" })
		if works && first.Verb(key) == "" && !slices.Contains(displaced[mode.Name], key) {
			first.Bindings = append(first.Bindings, b)
		}
	}
	return first
}

// mainJob has the keys with which you send, step, open and lose a write.
var mainJob = []string{"w", "s", "f", "space", "[", "]", "enter", "backspace", "i", "x", "H", "X", "u", "U"}

// withMainJobFirst moves the keys of the main job into a first map, unless a mode begins with its own keys.
func withMainJobFirst(maps []keys.Map) []keys.Map {
	if maps[0].Name != timeKeys.name {
		return maps
	}

	first := keys.Map{Name: "follow a write"}
	rest := slices.Clone(maps)
	for _, key := range mainJob {
		for i, m := range rest {
			at := slices.IndexFunc(m.Bindings, func(b keys.Binding) bool { return b.Keys[0] == key })
			if at >= 0 {
				first.Bindings = append(first.Bindings, m.Bindings[at])
				rest[i].Bindings = slices.Concat(m.Bindings[:at], m.Bindings[at+1:])
				break
			}
		}
	}
	return slices.Insert(rest, 0, first)
}

// keyMaps returns all key maps of the cockpit: first the global ones, then those of each
// pane.
func keyMaps() []keys.Map {
	return []keys.Map{
		timeKeys.doc(), actKeys.doc(), lookKeys.doc(), pane.Motion, rareKeys.doc(),
		messages.Keys, code.Keys, filesKeys.doc(), joinedKeys.doc(), wallKeys, bugKeys.doc(),
	}
}

// keysWidth is the width of KeysText in columns.
const keysWidth = 100

// KeysText writes all keys and the mouse as plain text. It returns w's error.
func KeysText(w io.Writer) error {
	_, err := io.WriteString(w, keys.Text(keysWidth, append(keyMaps(), mouseActions)...))
	return err
}
