package history

import (
	"strings"
	"testing"

	"raftscope/sm"
)

// starts starts n2 with a forged log of these entries.
func (s *script) starts(labels ...string) sm.ID {
	node := s.Born("node", "n2", 1, "", "n2", "")
	s.Attr(node, "forged-entries", int64(len(labels)))
	for i, label := range labels {
		s.Attr(s.Born("entry", "n2", 1, "stored", "1/"+itoa(i+1), label), "loaded", 1)
	}
	return node
}

// TestForgedLogs: only keys that a forged log writes are not checked.
func TestForgedLogs(t *testing.T) {
	const wrong = "(n1: get x) was told 7"
	for _, c := range []struct {
		name string
		play func(s *script)
		want string // is in Lines
	}{
		{"an empty log", func(s *script) {
			s.starts()
			s.do("set x 1", "1")
			s.do("get x", "7")
		}, wrong},
		{"entries that write other keys", func(s *script) {
			s.starts("configuration n1 n2", "no-op", "set index3=term1", "del y")
			s.do("set x 1", "1")
			s.do("get x", "7")
		}, wrong},
		{"an entry that writes the key", func(s *script) {
			s.starts("set x=7")
			s.do("set x 1", "1")
			s.do("get x", "7")
		}, "key x is not checked: entry 1/1 of n2 writes it, and was forged"},
		{"a key with a sign in it", func(s *script) {
			s.starts("set x=y=7")
			s.do("get x=y", "7")
		}, "key x=y is not checked"},
		{"a key that an entry removes", func(s *script) {
			s.do("set y 1", "1")
			s.starts("del y")
			s.do("get y", "(none)")
		}, "key y is not checked"},
		{"a snapshot of forged entries", func(s *script) {
			s.Attr(s.starts("set index9=term1"), "forged-snapshot", 8)
			s.do("get index8", "term1")
			s.do("get index80", "7")
		}, "key index8 is not checked: a forged snapshot holds it"},
		{"a key that the snapshot does not write", func(s *script) {
			s.Attr(s.starts(), "forged-snapshot", 8)
			s.do("get index80", "7")
		}, "nothing had been written to index80"},
		{"a snapshot of nobody knows what", func(s *script) {
			s.starts("set x=7")
			r := s.Born("restore", "n2", 1, "", "1/8", "found at the start")
			s.AttrText(r, "why", "start")
			s.Attr(r, "index", 8)
			s.do("set y 1", "1")
		}, "not checked: a snapshot of n2 was forged"},
		{"an acknowledged write lost by a wipe", func(s *script) {
			s.do("set x 1", "1")
			s.starts()
			s.do("get x", "(none)")
		}, "NOT linearizable"},
		{"an acknowledged write lost by a forge", func(s *script) {
			s.do("set x 1", "1")
			s.starts("no-op")
			s.do("get x", "(none)")
		}, "key x is not checked: the log of n2 was forged after clients had used it"},
		{"a response that was wrong before the forge", func(s *script) {
			s.do("set x 1", "1")
			s.do("get x", "7")
			s.starts()
		}, wrong},
	} {
		s := newScript()
		c.play(s)
		h := Of(s.view(t))
		if got := strings.Join(h.Check().Lines(), "\n"); !strings.Contains(got, c.want) {
			t.Errorf("%s: %s\nwant %s", c.name, got, c.want)
		}
	}
}
