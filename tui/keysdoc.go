package tui

import (
	"io"

	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/code"
	"raftscope/tui/internal/pane/messages"
)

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
