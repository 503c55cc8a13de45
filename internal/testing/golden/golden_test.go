package golden

import (
	"strings"
	"testing"
)

func TestDifferenceShowsEveryChange(t *testing.T) {
	got := Difference("one\n2\nthree\nfour \n\x1b[2J\n", "one\ntwo\nthree\nfour\n")
	const want = `
--- want
+++ got
@@ -1,4 +1,5 @@
 one
-two
+2
 three
-four
+"four "
+"\x1b[2J"`
	if got != want {
		t.Errorf("got:%s\nwant:%s", got, want)
	}
}

func TestDifferenceIsBounded(t *testing.T) {
	got := Difference(strings.Repeat("line\n", 1000), "")
	if lines := strings.Count(got, "\n"); lines != diffLinesMax+1 || !strings.HasSuffix(got, "and 803 more lines") {
		t.Errorf("got %d lines:%s", lines, got)
	}
}
