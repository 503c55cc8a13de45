package grid

import "testing"

func TestWrapKeepsUnits(t *testing.T) {
	for text, want := range map[string]string{"waits for 5 s: n1": "5 s: n1", "sends all 8 MB)": "8 MB)", "waits for 5 sends": "sends"} {
		if lines := Wrap(text, 12, 0); lines[1] != want {
			t.Errorf("got %q, want %q in the second line", lines, want)
		}
	}
}

func TestClipCountsColumns(t *testing.T) {
	for _, c := range []struct {
		text string
		w    int
		want string
	}{
		{"error", 5, "error"},
		{"error", 4, "err…"},
		{"日本語", 6, "日本語"},
		{"日本語", 5, "日本…"},
		{"日本語", 4, "日…"},
		{"error", -3, "…"},
	} {
		if got := Clip(c.text, c.w); got != c.want {
			t.Errorf("Clip(%q, %d) = %q, want %q", c.text, c.w, got, c.want)
		}
	}
}
