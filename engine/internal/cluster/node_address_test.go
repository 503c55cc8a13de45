package cluster

import (
	"testing"
)

func (w *testWorld) wantDetour(from, to, want string) {
	w.t.Helper()
	got := ""
	if d, ok := w.Timeline().View().Detour(from, to); ok {
		got = d.String()
	}
	if got != want {
		w.t.Errorf("from %s to %s: got %q, want %q", from, to, got, want)
	}
}

// Two followers swap their addresses. The leader counts each one's answers for the other.
func TestSwappedAddresses(t *testing.T) {
	inWorld(t, "cluster nodes=3", func(w *testWorld) {
		w.do("run until leader n2", "run until commit all = 2", "crash n1", "crash n3", "address n1 n3", "address n3 n1", "start n1")
		w.do("write n2 set x 1 wait")
		w.expect("told exec@1 ok", "last n1 = 3", "last n3 = 2", "violations 0")
		w.wantDetour("n2", "n3", "n2 has n3 at its old address, which leads to n1")
		w.wantDetour("n2", "n1", "n2 has n1 at its old address, where nobody listens")
		w.wantDetour("n1", "n2", "")
		w.do("add voter n1 wait")
		w.expect(`attr config-change@1 told = "found duplicate address in configuration: n3"`)
	})
}

// Each candidate gets its own request, so each one has a majority.
func TestSwapElectsTwoLeaders(t *testing.T) {
	inWorld(t, "cluster nodes=3", func(w *testWorld) {
		w.do("run until commit all = 2", "crash n1", "crash n2", "crash n3", "address n1 n2", "address n2 n1", "start n1")
		w.do("run until state n1 leader", "crash n1", "start n2", "run until state n2 leader")
		const want = "n1 and n2 were both elected leader of term 3. Raft cannot prevent that after " +
			"a wrong address led a request of n1 to n1, and after a wrong address led a request of n2 to n2"
		if got := w.Timeline().BrokenRules(); len(got) != 1 || got[0].Sentence != want {
			t.Errorf("the broken rules are %v", got)
		}
	})
}

// All nodes move. No request arrives, so only a recovery repairs that.
func TestAllAddressesChange(t *testing.T) {
	inWorld(t, "cluster nodes=2", func(w *testWorld) {
		w.do("run until commit all = 2", "crash n1", "crash n2", "address n1 10.0.0.1", "address n2 10.0.0.2", "start all", "advance 5s")
		w.expect("not leader", `attr prevote-rpc@n1 address = n2`)
		w.do("stop n1", "stop n2", "recover n1 n2", "start all", "run until leader", "write leader set x 1 wait")
		w.wantDetour("n1", "n2", "")
		w.expect("told exec@1 ok", "violations 0")
	})
}

func TestAddressRefusals(t *testing.T) {
	inWorld(t, "cluster nodes=3 start=off", func(w *testWorld) {
		w.do("address n1 n2")
		w.fails(ErrRefused, "start n3", "n1 and n2 both have the address n2")
		w.do("address n1 n1", "start all", "run until leader")
		w.fails(ErrRefused, "address n1 x", "n1 is running")
		w.fails(ErrRefused, "add voter n1", "n1 is already a voter")
		w.do("crash n1", "address n1 n3")
		w.fails(ErrRefused, "restart n1", "n1 and n3 both have the address n3")
		w.do("crash n3")
		w.fails(ErrRefused, "recover n1 n3", "found duplicate address")
	})
	inWorld(t, "cluster ProtocolVersion=2 start=off", func(w *testWorld) {
		w.fails(ErrRefused, "address n1 x", "before ProtocolVersion 3")
	})
}
