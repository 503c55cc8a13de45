package grid

import "testing"

func TestWrapKeepsUnits(t *testing.T) {
	for text, want := range map[string]string{"waits for 5 s: n1": "5 s: n1", "sends all 8 MB)": "8 MB)", "waits for 5 sends": "sends"} {
		if lines := Wrap(text, 12, 0); lines[1] != want {
			t.Errorf("got %q, want %q in the second line", lines, want)
		}
	}
}
