package sim

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario"
	"raftscope/internal/testing/planted"
	"raftscope/internal/testing/planted/service"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
)

func served(name string) App { return public(service.Named(name)) }

// wantTranscript runs a script once n1 leads. want and never are regular expressions.
func wantTranscript(t *testing.T, a App, options, script, want, never string) {
	t.Helper()
	needRepeatableRuns(t)
	text := fmt.Sprintf("cluster leader=n1 app=%s %s\nrun until leader; advance 200ms\n%s", register(t, a).Name, options, script)
	file, err := grammar.ParseFile("scenario", strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	_, err = scenario.Run(t.Context(), file, &out, scenario.Options{})
	got := strings.Join(strings.Fields(fmt.Sprint(&out, err)), " ")
	if !regexp.MustCompile(want).MatchString(got) || regexp.MustCompile(never).MatchString(got) {
		t.Errorf("want %s, and never %s:\n%s%v", want, never, &out, err)
	}
}

const (
	add       = `write n1 apply "add k0 1" wait` + "\n"
	get       = `write n1 apply "get k0" wait` + "\n"
	staleRead = "cut n1 n2 | n3\n" + add + `write n3 apply "get k0" wait`
)

// startingLate returns an app that needs time to get ready. Until then its handler "fails" or "blocks", or Serve "sleeps".
func startingLate(a App, how string, takes time.Duration) App {
	serve := a.Serve
	a.Serve = func(ctx context.Context, n Node) Handler {
		handler, ready := serve(ctx, n), time.Now().Add(takes)
		if how == "sleeps" {
			time.Sleep(takes)
		}
		return func(request []byte) (any, error) {
			if how == "fails" && time.Now().Before(ready) {
				return nil, errors.New("not yet")
			}
			time.Sleep(time.Until(ready))
			return handler(request)
		}
	}
	return a
}

func TestSingleServerWaitsUntilReady(t *testing.T) {
	tier.Slow(t)
	for _, how := range []string{"fails", "blocks", "sleeps"} {
		for _, takes := range []time.Duration{time.Microsecond, 300 * time.Millisecond, 6 * time.Second} {
			t.Run(fmt.Sprint(how, "-", takes, "-correct"), func(t *testing.T) {
				a := startingLate(served("barrier"), how, takes)
				wantTranscript(t, a, "", "advance 6s\n"+get+add+get, "Checked: 3 calls. Not checked: none", "one-server|history of")
			})
			t.Run(fmt.Sprint(how, "-", takes, "-stale"), func(t *testing.T) {
				a := startingLate(served("local-read"), how, takes)
				wantTranscript(t, a, "", "advance 6s\n"+staleRead, "state from before entry", "fails on a single server")
			})
		}
	}
}

func TestNoPassWithoutACheckedCall(t *testing.T) {
	tier.Slow(t)
	wantError(t, test(t, served("known-nodes-only"), time.Second), "no answer of the handler was checked", "fails on a single server")
}

func TestKnownBugIsRecognizedWhoeverVerifies(t *testing.T) {
	tier.Slow(t)
	const replaced = add + get + `advance 200ms; transfer n2; run until state n2 candidate; cut n1 n4 | n2 n3; run until leader n2
		write n2 apply "add k0 1" wait; write %s apply "get k0" wait`
	const known, own = "raftscope bug nonvoter-read", "your code"
	for _, c := range []struct{ app, node, want, never string }{
		{"verify-and-barrier", "n1", known, own},
		{"verify-on-worker", "n1", known, own},
		{"verify-on-late-worker", "n1", known, own},
		{"forward", "n4", known, own},
		{"forward-to-worker", "n4", known, own},
		{"forward-from-worker", "n4", known, own},
		{"lease-read", "n1", own, known},
		{"forward-to-lease", "n4", own, known},
	} {
		t.Run(c.app, func(t *testing.T) {
			wantTranscript(t, served(c.app), "nodes=4 nonvoters=1", fmt.Sprintf(replaced, c.node), c.want, c.never)
		})
	}
}

func TestVerdictFitsTheService(t *testing.T) {
	tier.Slow(t)
	const overlap = `write n1 apply "add k0 1"; advance 500us; write n1 apply "get k0"; advance 11s`
	const lagging = "delay fsm n2 by=2s\n" + add + `transfer n2 wait; run until leader n2; write n2 apply "add k0 1" wait`
	const deaf = `cut n1 > n2; write n2 apply "add k0 1"; advance 100ms; heal; advance 15s`
	for _, c := range []struct{ app, script, want, never string }{
		{"index-in-read", get + add + get + staleRead, "Checked: 5 calls", "one-server"},
		{"index-in-read", "crash n3; restart n3; advance 20ms\n" + staleRead, "Checked: 2 calls", "one-server"},
		{"tickets", add + add + add + add, "Checked: 2 calls.* 2 because the handler answers from its own memory", "one-server"},
		{"loop-needs-response", add + get, "Checked: 2 calls", "panic"},
		{"cached-read", get + add + get, "state from before entry", "App.Answer"},
		{"cached-write", add + add, "its write is not applied", `App\.`},
		{"members-in-read", get, "starts anew for each request.* App.Answer", "VerifyLeader|App.Stale"},
		{"local-read", staleRead, "VerifyLeader.* App.Stale", "App.Answer"},
		{"check-then-apply", lagging, "check the state before Apply", `VerifyLeader|App\.`},
		{"forward-twice", deaf, "Give the request an ID", `VerifyLeader|App\.`},
		{"error-as-answer", `write n2 apply "add k0 1" wait`, "a single server applies it and answers 1.* error into an answer", `VerifyLeader|App\.`},
		{"barrier-under-lock", overlap, "counters.Apply .*waits for a lock", "server.apply|your state machine"},
	} {
		t.Run(c.app, func(t *testing.T) { wantTranscript(t, served(c.app), "", c.script, c.want, c.never+"|not in raft") })
	}
}

func TestAdviceNamesNoOptionThatIsSet(t *testing.T) {
	tier.Slow(t)
	all := App{
		State:     func(fsm raft.FSM) any { return fsm },
		Answer:    func(answer any) any { return answer },
		Stale:     func([]byte) bool { return false },
		Snapshots: func(string) (raft.SnapshotStore, error) { return raft.NewInmemSnapshotStore(), nil },
	}
	for _, c := range []struct {
		option       string
		app          App
		script, says string
	}{
		{"Stale", served("local-read"), staleRead, "one-server"},
		{"Answer", served("members-in-read"), get, "one-server"},
		{"State", public(planted.Named("clock")), `write n1 apply "lease k0" wait; advance 1s`, "your state machine"},
		{"State", public(planted.Unseen()), `write n1 apply "add k0 1 r1" wait`, "state-visible"},
		{"Snapshots", withVault("memory", ""), `write n1 apply "add k0 1 r1" x2 wait`, "panics"},
	} {
		field := reflect.ValueOf(&c.app).Elem().FieldByName(c.option)
		t.Run(c.option+"-unset", func(t *testing.T) {
			field.SetZero()
			wantTranscript(t, c.app, "", c.script, c.says+".* App."+c.option, "not in raft")
		})
		t.Run(c.option+"-set", func(t *testing.T) {
			field.Set(reflect.ValueOf(all).FieldByName(c.option))
			wantTranscript(t, c.app, "", c.script, c.says, "App."+c.option)
		})
	}
	set := all.internal()
	for _, rule := range append(rules.All(), rules.OfApps()...) {
		for _, upgrade := range []bool{false, true} {
			class := knownbugs.ViolationClass{Rule: rule.Name, Place: "your state machine", Upgrade: upgrade}
			advice := class.Blame() + set.Suggest(class.Option())
			if strings.Contains(strings.ReplaceAll(advice, "App.Ignore", ""), "App.") { // that list can always grow
				t.Errorf("%s: %s", rule.Name, advice)
			}
		}
	}
}

func TestPanicIsShrunk(t *testing.T) {
	tier.FullOnly(t)
	saveInto(t)
	stuck := service.Stuck()
	wantError(t, test(t, public(stuck[len(stuck)-1].App), time.Minute), "panic: boom", "and shrunk to", "raftscope open")
}

func TestSearchOfServersThatStartLate(t *testing.T) {
	tier.FullOnly(t)
	for _, takes := range []time.Duration{5 * time.Millisecond, 50 * time.Millisecond} {
		t.Run(fmt.Sprint(takes, "-correct"), func(t *testing.T) {
			Test(t, startingLate(served("forward"), "fails", takes), *length)
		})
		t.Run(fmt.Sprint(takes, "-stale"), func(t *testing.T) {
			if f := find(t, startingLate(served("local-read"), "fails", takes)); f.Class.Rule != "one-server" {
				t.Errorf("got %s", f.Violation)
			}
		})
	}
}
