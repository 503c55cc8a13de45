package history

import (
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"raftscope/engine/kv"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// ask adds the command of a call, and starts that call.
func (s *script) ask(verb, key string, args ...string) sm.ID {
	var cmd grammar.Command = grammar.Write{Node: "n1", Op: grammar.WriteOp(verb), Key: key, Args: args}
	if verb == grammar.Get {
		cmd = grammar.Read{Node: "n1", Op: verb, Key: key}
	}
	s.Add(sm.Event{Type: sm.Command, Text: grammar.EventText(cmd)})
	return s.begin(labelOf(verb, key, args...))
}

func labelOf(verb, key string, args ...string) string {
	label := verb + " " + kv.Show(key)
	for _, arg := range args {
		label += " " + kv.Show(arg)
	}
	return label
}

// answer ends a call with a value of any length.
func (s *script) answer(id sm.ID, value string) {
	s.AttrText(id, catalog.AttrResultHash, kv.Sum(value))
	s.end(id, kv.Show(value))
}

func TestLongTexts(t *testing.T) {
	tier.Slow(t)
	rnd := rand.New(rand.NewPCG(5, 6))
	for range 100 {
		prefix := randomText(rnd) + strings.Repeat("é", 30) + randomText(rnd)
		a, b := prefix+"a", prefix+"b" // their labels are the same
		for seen, want := range map[string]CheckResult{b + a: Linearizable, a + a: NotLinearizable, b + b: NotLinearizable} {
			s := newScript()
			s.answer(s.ask("set", a, a), a)
			s.answer(s.ask("set", b, b), b)
			s.answer(s.ask("cas", a, a, b), b)
			s.answer(s.ask("append", a, a), b+a)
			s.answer(s.ask("get", b), b)
			s.answer(s.ask("get", a), seen)

			v := CheckRun(t.Context(), s.view(t))
			if v.Result != want || len(v.Keys) != 2 || v.Keys[0].Key != strconv.Quote(a) || v.Keys[1].Result != Linearizable {
				t.Fatalf("with %q: got %q, want %s", prefix, v.Lines(), want)
			}
		}
	}
}

func TestCallsWithLongTexts(t *testing.T) {
	long := strings.Repeat("0", 70)
	a, b := long+"a", long+"b"
	for name, c := range map[string]struct {
		want CheckResult
		play func(s *script)
	}{
		"a cas finds another value with the same label": {NotLinearizable, func(s *script) {
			s.answer(s.ask("set", "x", a), a)
			s.answer(s.ask("cas", "x", b, "1"), "1")
		}},
		"a cas has seen the end of an unanswered append": {Linearizable, func(s *script) {
			s.answer(s.ask("set", "x", long), long)
			s.fail(s.ask("append", "x", "a"), lost, "unknown")
			s.answer(s.ask("cas", "x", a, "1"), "1")
		}},
		"a retry follows another command with the same label": {Linearizable, func(s *script) {
			first := s.ask("set", "x", a)
			s.fail(first, lost, "never")
			s.answer(s.ask("set", "x", b), b)
			again := s.begin(labelOf("set", "x", a))
			s.Link(first, again, catalog.RetriedAs)
			s.Attr(again, catalog.AttrAttempt, 2)
			s.answer(again, a)
		}},
		"a background client expects a long value": {Linearizable, func(s *script) {
			s.answer(s.ask("set", "x", a), a)
			cas := s.begin(labelOf("cas", "x", a, "1"))
			s.Attr(cas, catalog.AttrClient, 1)
			s.answer(cas, "1")
		}},
		"a background client expects a value that is gone": {NotLinearizable, func(s *script) {
			s.answer(s.ask("set", "x", a+a), a+a)
			cas := s.begin(labelOf("cas", "x", a, "1"))
			s.Attr(cas, catalog.AttrClient, 1)
			s.answer(cas, "1")
		}},
		"a long number": {Linearizable, func(s *script) {
			s.answer(s.ask("set", "x", "-"+long), "-"+long)
			s.answer(s.ask("append", "x", "12"), "-"+long+"12")
			s.answer(s.ask("incr", "x"), "-11")
		}},
		"a long text is no number": {NotLinearizable, func(s *script) {
			s.answer(s.ask("set", "x", a), a)
			s.answer(s.ask("incr", "x"), "1")
		}},
		"the hash of a long result is redacted": {NotChecked, func(s *script) {
			s.answer(s.ask("set", "x", a), a)
			read := s.ask("get", "x")
			s.AttrText(read, catalog.AttrResultHash, "[16 bytes]")
			s.end(read, kv.Show(b))
		}},
		"the command of a write is redacted, and that of a read is not": {NotChecked, func(s *script) {
			s.Add(sm.Event{Type: sm.Command, Text: "write n1 [90 bytes]"})
			s.do(labelOf("set", a, "1"), "1")
			s.answer(s.ask("get", a), "1")
		}},
	} {
		s := newScript()
		c.play(s)
		if v := CheckRun(t.Context(), s.view(t)); v.Result != c.want {
			t.Errorf("%s: got %q, want %s", name, v.Lines(), c.want)
		}
	}
}
