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

func TestScenarioRetransmitsIfACutHasALength(t *testing.T) {
	const long = "cluster rpc-timeout=5s"
	for _, c := range []struct {
		cluster, commands  string
		retransmits, lossy bool
	}{
		{long, "cut n1 | n2 ; advance 150ms ; heal", true, false},
		{long, "cut n1 | n2 for=150ms", true, false},
		{long, "isolate leader for=2s", true, false},
		{long, "isolate leader ; write n1 set x 1 ; advance 2s ; heal", true, false},
		{long, "cut n1 | n2 ; run until leader ; heal ; advance 1s ; heal", false, true},
		{long, "advance 1s ; cut n1 | n2 ; heal", false, true},
		{long, "cut n1 | n2 ; advance 1s", false, true},
		{long, "advance 1s", false, false},
		{long + " retransmit=on", "cut n1 | n2 ; run until leader ; heal", true, false},
		{long + " retransmit=off", "cut n1 | n2 for=150ms", false, false},
		{"cluster", "cut n1 | n2 ; run until leader ; heal", false, false},
	} {
		f, err := ParseFile("scenario", strings.NewReader(c.cluster+"\n"+c.commands))
		if err != nil {
			t.Fatal(err)
		}
		if f.Cluster.Retransmits() != c.retransmits || f.LossyCuts != c.lossy {
			t.Errorf("%s ; %s: got %s, and LossyCuts is %t", c.cluster, c.commands, f.Cluster, f.LossyCuts)
		}
	}
}

func TestOtherOptionsKeepTheTimedCut(t *testing.T) {
	f, err := ParseFile("scenario", strings.NewReader("cluster rpc-timeout=5s\ncut n1 for=1s"))
	if err != nil {
		t.Fatal(err)
	}
	for options, want := range map[string]int{"seed=7": 2, "retransmit=off": 0, "rpc-timeout=500ms": 0} {
		cluster, err := f.Cluster.With(options)
		if err != nil {
			t.Fatal(err)
		}
		if changed, err := f.WithCluster(cluster); err != nil || changed.TimedCutLine != want {
			t.Errorf("%s: got %+v, %v, want line %d", options, changed, err, want)
		}
	}
}
