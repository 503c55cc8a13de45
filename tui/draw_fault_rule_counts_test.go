package tui

import (
	"context"
	"slices"
	"testing"

	"raftscope/engine/app"
	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/tier"
)

// wantClustersCounts compares the rules of the moment on the screen with the last report of the cluster.
func (c *cockpit) wantClustersCounts() {
	c.t.Helper()
	if got, want := facts.StandingRules(c.at()), c.reportedRules(); !slices.Equal(got, want) {
		c.t.Fatalf("got %+v\nwant %+v", got, want)
	}
}

func (c *cockpit) printsRules(text string) {
	c.t.Helper()
	c.command("print rules")
	c.says(text)
	c.keys("esc")
}

const dropsResponses = "drops AppendEntries responses from n2"

// crashBeforeResponse lets n1 crash while n2 has yet to respond, with some options for the rule that drops the response.
func crashBeforeResponse(t *testing.T, options string) *cockpit {
	c := liveCockpit(t, "cluster leader=n1", 140, 40, "run until leader", "run until logs equal and idle")
	c.command("delay message n1>n2 by=50ms ; write n1 set x 1 ; advance 20ms")
	c.command("drop append-rpc n1>n2 answers count=1 " + options)
	c.command("crash n1")
	c.says(dropsResponses)
	c.hides("may be spent")
	c.command("advance 200ms")
	return c
}

func TestResponseToACrashedSenderSpendsARule(t *testing.T) {
	t.Parallel()
	c := crashBeforeResponse(t, "")
	c.wantClustersCounts()

	for _, c := range []*cockpit{c, replayOf(t, c)} {
		c.hides(dropsResponses)
		c.printsRules("answers count=1; matched once, and no longer applies")
	}
}

// replayOf shows a copy of a cockpit's events, which has no cluster.
func replayOf(t *testing.T, of *cockpit) *cockpit { return longCockpit(t, of.run()).keys("end") }

// Only the cluster knows what p= has decided.
func TestCockpitTakesTheClustersCount(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := crashBeforeResponse(t, "p=0.999")
	spent := func() {
		t.Helper()
		c.hides(dropsResponses)
		c.printsRules("matched once, and no longer applies")
	}
	c.wantClustersCounts()
	spent()

	replayed := replayOf(t, c)
	replayed.says(dropsResponses + " (may be spent)")
	replayed.printsRules("may have matched without an event, and may be spent")

	c.command("restart n1")
	c.keys("u")
	c.wantClustersCounts()
	spent()

	c.command("clear 2 ; advance 10ms")
	c.printsRules("matched once, and is cleared")
}

// forwardingApp passes each request on to the leader.
var forwardingApp = func() string {
	hinted, err := app.Lookup(hintedApp)
	if err != nil {
		panic(err)
	}

	a := hinted.App
	a.Name = "forwarding"
	a.Serve = func(_ context.Context, n app.Node) app.Handler {
		return func(request []byte) (any, error) {
			if _, leader := n.Raft.LeaderWithID(); leader != "" && string(leader) != n.Name {
				return n.Forward(leader, request)
			}
			return nil, n.Raft.Apply(request, 0).Error()
		}
	}
	return app.Register(a, nil)
}()

func TestForwardedRequestSpendsARule(t *testing.T) {
	tier.Slow(t)
	c := liveCockpit(t, "cluster leader=n1 app="+forwardingApp, 140, 40, "run until leader", "advance 500ms")
	c.command("delay message n2>n1 by=5ms count=1")
	c.printsRules("never matched")
	c.shows("slow network to n1")

	c.command(`write n2 apply "a" ; advance 100ms`)
	c.wantClustersCounts()
	c.printsRules("matched once, and no longer applies")
	c.hides("slow network to n1")

	replayOf(t, c).printsRules("may have matched without an event, and may be spent")
}
