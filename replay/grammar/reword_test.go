package grammar

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar/synonym"
)

func TestStandardFormsKeepTheirMeaning(t *testing.T) {
	tier.Slow(t)
	m, lines := newMaker(1), golden.Lines(t)
	for _, line := range slices.Clone(lines) { // with a word that means something as a synonym
		if all := strings.Fields(line); len(all) > 1 {
			all[1+m.Intn(len(all)-1)] = pick(m, pick(m, synonym.FirstWords()...), "leader", "follower", "all", "for=1s", "to", "=", "a=b", "k\u3000n2")
			lines = append(lines, strings.Join(all, " "), Typed(m.command()))
		}
	}
	p, valid := Parser{Kinds: kinds()}, 0
	for _, line := range lines {
		strict := p.script()
		strict.strict = true
		if want, _, err := strict.parse(1, line); err == nil {
			valid++
			if got, err := p.Line(1, line); !reflect.DeepEqual(got, want) || p.Rewords(line) {
				t.Errorf("%s: got %v, %v, want %v", line, got, err, want)
			}
		}
	}
	if valid < 1000 {
		t.Errorf("only %d lines are valid", valid)
	}
}

func TestTypingErrorsAreRefused(t *testing.T) {
	for _, line := range []string{"kill leader for 2 seconds", "isolate follower", "slow disk n1 50ms", "drop heartbeats from leader", "break election",
		"restart all", "load off", "add learner n4", "wait until leader", "delete all", "write leader del x", "read follower get x", "show nodes"} {
		if _, err := ParseLine(1, line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		for i := range len(line) - 1 {
			swapped := line[:i] + line[i+1:i+2] + line[i:i+1] + line[i+2:]
			if all, err := ParseLine(1, swapped); err == nil && swapped != line && !strings.ContainsAny(line[i:i+2], " 05") {
				t.Errorf("%s runs as %v", swapped, all)
			}
		}
	}
}

func TestEveryEventHasACondition(t *testing.T) {
	for _, e := range synonym.Events {
		if all, err := ParseLine(1, "break "+e.Name+" on n1 once"); err != nil || !strings.HasSuffix(all[0].String(), "node:n1 once") {
			t.Errorf("%s: got %v, %v", e.Name, all, err)
		}
	}
}

func TestShortFormsFollowWhatAFaultHits(t *testing.T) {
	for line, want := range map[string]string{
		"drop append n2":           "[drop append-rpc n2>all drop append-rpc all>n2]",
		"duplicate append n2":      "[duplicate append-rpc n2>all duplicate append-rpc all>n2]",
		"reorder n2":               "[reorder message n2>all reorder message all>n2]",
		"hold append n2 n3":        "[hold append n2 hold append n3]",
		"drop messages to n1":      "[drop message all>n1 drop message n1>all answers]",
		"duplicate messages to n1": "[duplicate message all>n1]",
		"reorder messages to n1":   "[reorder message all>n1]",
	} {
		all, err := ParseLine(1, line)
		if err == nil && len(all) == 1 {
			all, err = supposedState([]string{"n1", "n2", "n3"}, 0).Resolve(all[0])
		}
		if fmt.Sprint(all) != want {
			t.Errorf("%s: got %v, %v, want %s", line, all, err, want)
		}
	}
}

func TestRolesFitTheCommand(t *testing.T) {
	state := supposedState([]string{"n1", "n2", "n3", "n4", "n5"}, 0)
	state.All[1].Up, state.All[3].Frozen, state.All[4].Suffrage, state.Loaded = false, true, "", true
	for line, want := range map[string]string{
		"crash follower": "[crash n3]", "restart follower": "[restart n2]", "thaw follower": "[thaw n4]", "thaw all": "[thaw n4]",
		"stop followers": "[stop n3 stop n4]", "wipe n2": "[forge n2 empty]", "load 5": "[client stop client rate=5 set=1]",
		"wipe followers": "[crash n3 forge n3 empty restart n3 crash n4 forge n4 empty restart n4 forge n2 empty]", "remove n5": "[remove n5 anyway]",
	} {
		all, err := ParseLine(1, line)
		if err == nil {
			all, err = state.Resolve(all[0])
		}
		if fmt.Sprint(all) != want {
			t.Errorf("%s: got %v, %v, want %s", line, all, err, want)
		}
	}
	state.All[0].Leads = false
	all, _ := ParseLine(1, "crash leader")
	if all, err := state.Resolve(all[0]); !errors.Is(err, ErrNoLeader) {
		t.Errorf("without a leader: got %v, %v", all, err)
	}
}

func TestUnfinishedOptionAfterAGroupIsNamed(t *testing.T) {
	for line, want := range map[string]string{
		"disk all nosync flush=":   "flush= needs a duration",
		"disk n1 n2 nosync flush=": "flush= needs a duration",
		"crash all for=":           "for= needs a duration",
		"crash n1 n2 for=":         "for= needs a duration",
	} {
		_, err := ParseLine(1, line)
		wrong, ok := errors.AsType[*Error](err)
		if !ok || !strings.HasPrefix(wrong.Message(), want) || wrong.Column != len(line)+1 {
			t.Errorf("%s: got %v, want %q at its end", line, err, want)
		}
	}
}
