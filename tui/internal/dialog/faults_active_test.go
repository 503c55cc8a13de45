package dialog

import (
	"strings"
	"testing"

	"raftscope/sm/catalog"
)

func TestReleaseOnACutLinkSaysWhatFollows(t *testing.T) {
	for options, want := range map[string]string{
		"":                               "It is dropped",
		"rpc-timeout=10s":                "TCP retransmits it",
		"rpc-timeout=10s retransmit=off": "It is dropped",
	} {
		s := startCluster(t, "cluster leader=n1 "+options)
		carryOut(t, s, "run until leader ; run until logs equal and idle ; hold append-rpc n1>n2 ; write n1 set x 1 ; advance 20ms ; cut n1 | n2")
		v := s.Timeline().View()

		got := "no request is held"
		for _, request := range v.Unfinished(catalog.AppendRPC) {
			if request.IsHeld() {
				got = (&menuBuilder{View: v}).released(request)
			}
		}
		if !strings.Contains(got, want) {
			t.Errorf("%q: got %q, want %q", options, got, want)
		}
	}
}
