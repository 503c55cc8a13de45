package nodename

import (
	"strings"
	"testing"
)

func TestMake(t *testing.T) {
	long := strings.Repeat("a", Max)
	for _, c := range []struct{ text, taken, want string }{
		{"consul-1", "", "consul-1"},
		{"6f1c2d90-aaaa-bbbb-cccc-0123456789ab", "", "6f1c2d90-aaaa-bbbb-cccc-0123456789ab"},
		{"10.0.0.1:8300", "", "10.0.0.1-8300"},
		{"[::1]:8300", "", "1-8300"},
		{"2", "", "n2"},
		{"1..5", "", "1-5"},
		{"vault", "Vault", "vault-2"},
		{"vault", "vault vault-2", "vault-3"},
		{"leader", "", "leader-1"},
		{"Node", "Node-1", "Node-2"},
		{"append", "", "append-1"},
		{"DONE", "", "DONE-1"},
		{"../../etc", "", "etc"},
		{"\x1b[31m red", "", "31m-red"},
		{"節点", "", "server"},
		{long + "b", long, long[2:] + "-2"},
	} {
		if got := Make(c.text, strings.Fields(c.taken)); got != c.want {
			t.Errorf("Make(%q, %q) = %q, want %q", c.text, c.taken, got, c.want)
		}
	}
}

func FuzzMake(f *testing.F) {
	for _, text := range []string{"", "n1", "all", "a..b", "7", strings.Repeat("1", Max) + "x", strings.Repeat("a-", Max)} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		var taken []string
		for range 3 {
			name := Make(text, taken)
			if err := Check(name); err != nil || Taken(name, taken) {
				t.Fatalf("Make(%q, %q) = %q: %v", text, taken, name, err)
			}
			taken = append(taken, name)
		}
		if Valid(text) != (taken[0] == text) {
			t.Errorf("Make(%q) = %q", text, taken[0])
		}
	})
}
