package pane_test

import (
	"strings"
	"testing"

	"raftscope/tui/internal/pane"
)

func TestAliases(t *testing.T) {
	for names, want := range map[string]string{
		"consul-server-1 consul-server-2":                                           "consul-server-1 consul-server-2",
		"vault-0 6f1c2d90-aaaa-bbbb-cccc-0123456789ab":                              "vault-0 6f1c2d90…",
		"ip-10-0-1-23.ec2.internal ip-10-0-1-24.ec2.internal":                       "ip-10-0-1-23… ip-10-0-1-24…",
		"consul-server-eu-west-1a consul-server-eu-west-1b":                         "…-west-1a …-west-1b",
		"consul-server-1.dc1.internal consul-server-2.dc1.internal and-a-short-one": "n1 n2 n3",

		"12D3KooWabcdefghijklmnopqrstuvwxyz012345 12D3KooWABCDEFGHIJKLMNOPQRSTUVWXYZ012345": "…xyz01234… …XYZ01234…",
	} {
		if got := pane.NewAliases(strings.Fields(names)).In(names); got != want {
			t.Errorf("%s: got %s, want %s", names, got, want)
		}
	}
}
