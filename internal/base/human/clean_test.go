package human_test

import (
	"testing"

	"raftscope/internal/base/human"
)

func TestClean(t *testing.T) {
	tests := []struct{ in, want string }{
		{"", ""},
		{"set x 1", "set x 1"},
		{"grüße ✂ 世界", "grüße ✂ 世界"},
		{"a\x1b[31mb", "a[31mb"},
		{"a\x00\x07\x7fb", "ab"},
		{"one\r\ntwo\tthree", "one  two three"},
		{"c1 \u009b31m", "c1 31m"},
		{"lone \x9b31m", "lone \ufffd31m"},
		{"cut \xe4\xb8", "cut \ufffd"},
		{"\xff\ufffd\xff\xffa\xff", "\ufffd\ufffd\ufffda\ufffd"},
		{"\u202egnp.exe\u202c \u2066x\u2069", "gnp.exe x"},
		{"a\u2028b", "a b"},
	}
	for _, test := range tests {
		if got := human.Clean(test.in); got != test.want {
			t.Errorf("Clean(%q) = %q, expected %q", test.in, got, test.want)
		}
	}
}
