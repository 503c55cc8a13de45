//go:build slow

package tier

import "testing"

// If Go stopped recording the tags of test binaries, CI would silently skip every slow test.
func TestTagIsSeen(t *testing.T) {
	invoke(t, "", "")
	if Quick() {
		t.Errorf("the quick tier runs, with the tags %q", buildTags)
	}
}
