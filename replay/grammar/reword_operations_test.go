package grammar

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/replay/cond/words"
)

func TestBreakTakesAllWordsOfHold(t *testing.T) {
	for _, kind := range words.Texts(operations(Hold)) {
		forms := []string{"n1", "all"}
		if kind == AnyMessage || isMessageKind(kind) {
			forms = []string{"n1>n2", "all>n2", "n1>all", "all>all", "n1>all answers"}
		}
		for _, form := range forms {
			for _, verb := range []string{"hold", "break", "run until"} {
				if _, err := ParseLine(1, verb+" "+kind+" "+form); err != nil {
					t.Errorf("%s %s %s: %v", verb, kind, form, err)
				}
			}
		}
	}
}

func TestMessageMeansAllKindsOfMessages(t *testing.T) {
	all, err := ParseLine(1, "break message")
	if want := "(kind:" + strings.Join(MessageKinds(), " or kind:") + ")"; err != nil || !strings.Contains(all[0].String(), want) {
		t.Errorf("got %v, %v, want %s", all, err, want)
	}
}

func TestNamesOfNodesComeBeforeThoseOfOperations(t *testing.T) {
	p := Parser{Nodes: []string{"disk", "meta", "request"}, Kinds: Kinds()}
	for line, want := range map[string]string{
		"break disk term > 3":  "[break term disk > 3]",
		"break meta is leader": "[break state meta leader]",
		"break vote request":   "[break kind:vote-rpc type:born node:request]",
	} {
		if all, err := p.Line(1, line); err != nil || fmt.Sprint(all) != want {
			t.Errorf("%s: got %v, %v, want %s", line, all, err, want)
		}
	}
}
