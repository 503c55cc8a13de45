package grammar

import (
	"strings"
	"testing"
)

func TestTextOfAClusterSaysIfItRetransmits(t *testing.T) {
	for _, c := range []struct {
		typed, recorded string
		retransmits     bool
	}{
		{"cluster", "cluster", false},
		{"cluster retransmit=on", "cluster", false},
		{"cluster retransmit=off", "cluster", false},
		{"cluster rpc-timeout=100ms", "cluster rpc-timeout=100ms", false},
		{"cluster rpc-timeout=501ms", "cluster rpc-timeout=501ms retransmit=on", true},
		{"cluster rpc-timeout=10s retransmit=off inflight=1", "cluster rpc-timeout=10s inflight=1", false},
	} {
		all, err := ParseLine(1, c.typed)
		if err != nil {
			t.Fatal(err)
		}
		typed := all[0].(Cluster)
		if got := EventText(typed); got != c.recorded {
			t.Errorf("%s is recorded as %q, want %q", c.typed, got, c.recorded)
		}

		for reader, got := range map[string]Command{
			"a scenario": typed, "a recording": Recorded(c.recorded), "a lenient reader": Lenient(c.recorded), "a journal": Recorded(typed.String()),
		} {
			if got.(Cluster).Retransmits() != c.retransmits {
				t.Errorf("%s: %s has %s", c.typed, reader, got)
			}
		}
	}
}

func TestRecordsAcceptsTheClusterOfAnEarlierRelease(t *testing.T) {
	for _, c := range []struct {
		recorded, typed string
		want            bool
	}{
		{"cluster rpc-timeout=10s retransmit=on", "cluster rpc-timeout=10s", true},
		{"cluster rpc-timeout=10s", "cluster rpc-timeout=10s", true},
		{"cluster rpc-timeout=10s retransmit=on", "cluster rpc-timeout=10s retransmit=off", false},
		{"cluster rpc-timeout=5s", "cluster rpc-timeout=10s", false},
	} {
		all, err := ParseLine(1, c.typed)
		if err != nil || Records(c.recorded, all[0]) != c.want {
			t.Errorf("%q for %q: want %t, %v", c.recorded, c.typed, c.want, err)
		}
	}
}

func TestLaterLinesDoNotChangeTheCluster(t *testing.T) {
	for options, want := range map[string]bool{"rpc-timeout=5s": true, "rpc-timeout=5s retransmit=off": false, "rpc-timeout=500ms": false} {
		for _, commands := range []string{
			"", "cut n1 | n2 ; run until leader ; heal", "cut n1 | n2 ; advance 150ms ; heal", "cut n1 for=150ms", "cut n1 for=1s until=leader n2",
		} {
			f, err := ParseFile("scenario", strings.NewReader("cluster "+options+"\n"+commands))
			if err != nil {
				t.Fatal(err)
			}
			if f.Cluster.Retransmits() != want || f.Cluster != f.Commands()[0] {
				t.Errorf("%s ; %s: got %s", options, commands, f.Cluster)
			}
		}
	}
}
