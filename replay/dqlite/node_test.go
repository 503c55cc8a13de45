package dqlite_test

import (
	"fmt"
	"io"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/heaptest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/dqlite"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// verify reads traces of a model, and compares every node, subject, inferred link and answer with what the model did.
func verify(t *testing.T, m *model, traces ...string) (replay.View, dqlite.Counts) {
	t.Helper()
	timeline, r := read(t, traces...)
	at := func(when sm.Time) int { return int((r.Start().Sub(start) + time.Duration(when)) / tick) }
	for _, x := range timeline.View().Machines() {
		line := m.lines[at(x.Born())]
		if x.Kind().Model() == catalog.Node {
			continue
		}
		if name, _, _ := strings.Cut(x.Node(), "."); name[0] == 'n' && name != fmt.Sprint("n", line.node) {
			t.Errorf("%s is on %s: %+v", x.Name(), x.Node(), line)
		}
		if p, ok := catalog.ParsePosition(x.Subject()); ok && (p.Index != line.entry.Index || p.Term != 0 && p != line.entry) {
			t.Errorf("%s is %s: %+v", x.Name(), p, line)
		}
	}
	born := map[sm.ID]sm.Event{}
	for i := range timeline.Events() {
		switch e := timeline.Event(i); {
		case e.Type == sm.Born:
			born[e.Machine] = e
		case e.Type == sm.Linked && strings.HasSuffix(e.Key, "(inferred)"):
			cause, line := m.lines[at(born[e.Other].At)], m.lines[at(born[e.Machine].At)]
			if !slices.Contains(line.causes, cause.birth) {
				t.Errorf("wrong link: %s: %+v", timeline.Describe(i, false), line)
			}
		case e.Type == sm.Moved && born[e.Machine].Kind == catalog.AppendRPC.Name() && e.State >= catalog.AppendRPCDone:
			// Equal answers cannot be told apart if the line of the first one is lost.
			if line, send := m.lines[at(e.At)], m.lines[at(born[e.Machine].At)]; e.From == catalog.AppendRPCAnswered && line.text != send.answer {
				t.Errorf("wrong answer: %s: %+v to %+v", timeline.Describe(i, false), line, send)
			}
		}
	}
	if broken := timeline.BrokenRules(); len(broken) > 0 || r.Counts().Violations > 0 {
		t.Errorf("violations: %+v, %+v", broken, r.Counts())
	}
	return timeline.View(), r.Counts()
}

// lives lists the machines of kind node.
func lives(v replay.View) string {
	var all []string
	for _, m := range v.Machines() {
		if now := m.Now(); m.Kind().Model() == catalog.Node {
			all = append(all, fmt.Sprintf("%s/%d %s t%d", m.Node(), m.Life(), now.StateName(), now.Number(catalog.AttrTerm)))
		}
	}
	slices.Sort(all)
	return strings.Join(all, ", ")
}

func wantLives(t *testing.T, v replay.View, want string) {
	t.Helper()
	if got := lives(v); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

const afterStory = "n1/1 follower t3, n2/1 leader t3, n3/1 follower t3"

func TestEverythingIsLinked(t *testing.T) {
	for _, l := range layouts {
		m := newModel(l).story()
		v, c := verify(t, m, m.traces(nil)...)
		wantLives(t, v, afterStory)
		if c.Received == 0 || c.Linked != c.Received || c.Gaps != 0 || c.Clusters != 1 {
			t.Errorf("%s: %+v", l, c)
		}
		var log []string
		answered := 0
		for _, x := range v.Machines() {
			if x.Node() == "n1" && x.Kind().Model() == catalog.DqliteEntry {
				log = append(log, x.Subject()+" "+x.Now().StateName())
			}
			if x.Kind().Model() == catalog.AppendRPC && x.Now().State() >= catalog.AppendRPCDone {
				answered++
			}
		}
		if got := strings.Join(log, ", "); got != "1/1 CREATED, 2/2 APPLIED, 2/3 APPLIED, 2/4 TRUNCATED, 3/4 APPLIED, 3/5 APPLIED" || answered != c.Received {
			t.Errorf("%s: %d of %d are answered, and n1 has %s", l, answered, c.Received, got)
		}
	}
}

func TestEqualRequestsAreNotLinked(t *testing.T) {
	m := newModel(inThreads).story()
	m.replicate(m.nodes[1])
	m.replicate(m.nodes[1])
	m.settle()
	m.replicate(m.nodes[1])
	m.settle()
	if _, c := verify(t, m, m.traces(nil)...); c.Ambiguous != 4 || c.Linked != c.Received-4 {
		t.Errorf("%+v", c)
	}
}

func TestBeginsOrEndsInTheMiddle(t *testing.T) {
	m := newModel(inThreads).story()
	for cut := 20; cut < len(m.lines)-40; cut += 11 {
		if _, c := verify(t, m, m.traces(func(i int, s string) string { return only(i < cut, s) })...); c.Linked < c.Received-2 || c.Gaps != 0 {
			t.Errorf("up to line %d: %+v", cut, c)
		}
		v, c := verify(t, m, m.traces(func(i int, s string) string { return only(i >= cut, s) })...)
		if wantLives(t, v, afterStory); c.Linked == 0 || c.Gaps == 0 {
			t.Errorf("from line %d: %+v", cut, c)
		}
	}
}

func only(keep bool, line string) string {
	if keep {
		return line
	}
	return ""
}

func TestOnlyTheLeaderHasATrace(t *testing.T) {
	m := newModel(inFiles).story()
	v, _ := verify(t, m, m.traces(nil)[1])
	wantLives(t, v, "n2/1 leader t3")
	if got := v.Newest(catalog.AppendRPC, "n2"); got.Subject() != "n2>n3" || got.StateName() != catalog.Done {
		t.Errorf("%s is %s", got.Subject(), got.StateName())
	}
}

func TestOneTraceEndsEarly(t *testing.T) {
	m := newModel(inFiles).story()
	m.lines = append(m.lines, make([]modelLine, time.Second/tick)...)
	m.replicate(m.nodes[1])
	v, _ := verify(t, m, m.traces(nil)...)
	wantLives(t, v, "n1/1 UNSEEN t3, n2/1 leader t3, n3/1 UNSEEN t3")
}

func TestRestart(t *testing.T) {
	for l, end := range map[layout]string{inThreads: catalog.Stopped, inFiles: catalog.Unseen} {
		m := newModel(l).story()
		m.restart(m.nodes[2])
		m.write(m.nodes[1])
		m.settle()
		v, c := verify(t, m, m.traces(nil)...)
		wantLives(t, v, "n1/1 follower t3, n2/1 leader t3, n3/1 "+end+" t3, n3/2 follower t3")
		if c.Linked != c.Received || slices.ContainsFunc(v.Machines(), func(x *replay.Machine) bool { return strings.HasPrefix(x.Subject(), "0/") }) {
			t.Errorf("%s: a link or a term is missing: %+v", l, c)
		}
	}
}

func TestHostsWithOtherClocks(t *testing.T) {
	m := newModel(inFiles)
	m.ahead = [...]time.Duration{0, -time.Hour, 3 * time.Second}
	traces := m.story().traces(nil)
	clocks, err := dqlite.CompareClocks(readers(traces)...)
	if err != nil {
		t.Fatal(err)
	}
	timeline, r := readWith(t, clocks.NewReader, traces)
	wantLives(t, timeline.View(), afterStory)
	if c := r.Counts(); c.Linked != c.Received || len(timeline.BrokenRules()) > 0 {
		t.Errorf("%+v, %+v", c, timeline.BrokenRules())
	}
}

// Random runs lose single lines and whole stretches, and other lines are cut.
func TestLostLines(t *testing.T) {
	tier.Slow(t)
	var received, linked int
	for seed := range uint64(120) {
		random := rand.New(rand.NewPCG(seed, 0))
		m := newModel(layouts[seed%3]).improvise(random)
		rarity, until := 20<<random.IntN(5), 0
		_, c := verify(t, m, m.traces(func(i int, line string) string {
			switch random.IntN(rarity) {
			case 0, 1:
				return ""
			case 2:
				return line[:random.IntN(len(line))] + "\n"
			case 3:
				until = i + random.IntN(30)
			}
			return only(i >= until, line)
		})...)
		if t.Failed() {
			t.Fatalf("seed %d, %s", seed, m.layout)
		}
		received, linked = received+c.Received, linked+c.Linked
	}
	if linked < received/5 {
		t.Errorf("only %d of %d requests are linked", linked, received)
	}
}

// unanswered is the endless trace of a leader whose peers are down.
type unanswered struct{ lines int }

func (u *unanswered) Read(b []byte) (int, error) {
	u.lines++
	text := fmt.Sprintf("send 1 entries starting at %d to server 2 (last index %d)", u.lines, u.lines+1)
	return copy(b, modelLine{thread: 8, function: "sendAppendEntries", text: text}.format(time.Duration(u.lines))), nil
}

func TestMemoryOfMessages(t *testing.T) {
	tier.Slow(t)
	r := dqlite.NewReader(io.LimitReader(new(unanswered), 1<<30))
	after := func(messages int) int64 {
		for r.Counts().DerivedMachines < messages {
			if _, err := r.Next(); err != nil {
				t.Fatal(err)
			}
		}
		return heaptest.Live()
	}
	if early, late := after(20_000), after(70_000); late > early+2<<20 {
		t.Errorf("%d kB, and %d kB before", late>>10, early>>10)
	}
	runtime.KeepAlive(r)
}
