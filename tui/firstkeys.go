package tui

import (
	"slices"

	"raftscope/tui/internal/keys"
)

// mainKeys are the keys that are enough for the main job. Each explanation fits one row of 80 columns.
var mainKeys = []keys.Binding{
	{Keys: []string{"w"}, Help: "send a write"},
	{Keys: []string{"s"}, Help: "step to the next change"},
	{Keys: []string{"f"}, Help: "run until what is selected has finished"},
	{Keys: []string{"["}, Help: "go back one step"},
	{Keys: []string{"space"}, Help: "run, or stop"},
	{Keys: []string{"e"}, Help: "go to the next event that matters, like an election"},
	{Keys: []string{"L"}, Help: "start load, and watch the cluster in real time"},
	{Keys: []string{"x"}, Help: "inject a fault: crash, partition, slow disk, lost message"},
	{Keys: []string{"X"}, Help: "inject a truncation of the log"},
	{Keys: []string{"enter"}, Help: "open the row that the arrows select. backspace goes back"},
	{Keys: []string{"i"}, Help: "inspect what is selected, with all its fields"},
	{Keys: []string{":"}, Help: "type any command, with completion. To quit, press q"},
}

// displaced has the main keys that make room for a mode's own keys, by the name of its map.
var displaced = map[string][]string{
	storyKeys.Name: {"s", "f", "space", "i"},
	wallKeys.Name:  {"s", "f", "space", "e"},
	bugMode:        {"f", "L", "X"},
}

// mouseActions explains the mouse. It is not among the KeyMaps, because no key has these names.
var mouseActions = keys.Map{Name: "mouse", Bindings: []keys.Binding{
	{Keys: []string{"click"}, Help: "select a row, a view or a key. Click or drag the timeline"},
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
	for _, b := range mainKeys {
		key := b.Keys[0]
		works := slices.ContainsFunc(maps, func(m keys.Map) bool { return m.Verb(key) != "" })
		if works && first.Verb(key) == "" && !slices.Contains(displaced[mode.Name], key) {
			first.Bindings = append(first.Bindings, b)
		}
	}
	return first
}
