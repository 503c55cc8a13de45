package keys

import "testing"

func TestShownReplacesOnlyWholeNames(t *testing.T) {
	for key, want := range map[string]string{
		"right": "→", "ctrl+right": "ctrl+→", "pgup": "PgUp", "+": "+", "right click": "right click",
	} {
		if got := (Binding{Keys: []string{key}}).Shown(); got != want {
			t.Errorf("%q is shown as %q, want %q", key, got, want)
		}
	}
}
