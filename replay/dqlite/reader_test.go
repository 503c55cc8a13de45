package dqlite_test

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"testing/iotest"

	"raftscope/internal/base/plaintext"
	"raftscope/internal/testing/heaptest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/dqlite"
	"raftscope/replay/load"
	"raftscope/sm"
)

// writes returns the lines of n writes by process 7, a quarter of a millisecond apart.
func writes(n int) string {
	var b strings.Builder
	for i := range n {
		at, id := 250*i, 4*i
		for _, m := range []string{"exec pid: 7 sm_id: %d START |", "exec pid: 7 sm_id: %d BARRIER |", "exec pid: 7 sm_id: %d STEPPED |", "exec pid: 7 sm_id: %d POLLED |"} {
			fmt.Fprintf(&b, "8 %d %s\n8 %d vfs poll filename:test\n", at, fmt.Sprintf(m, id+1), at+1)
		}
		fmt.Fprintf(&b, "8 %d raft_apply n 1\n8 %d 1 commands starting at 2\n", at+2, at+3)
		fmt.Fprintf(&b, "8 %d apply-request pid: 7 sm_id: %d START |\n8 %d entry pid: 7 sm_id: %d CREATED |\n", at+4, id+2, at+5, id+3)
		fmt.Fprintf(&b, "8 %d apply-request-to-entry opid: 7 dpid: 7 id: %d id: %d |\n", at+6, id+2, id+3)
		for j, state := range []string{"START", "PENDING", "WRITING", "DONE"} {
			fmt.Fprintf(&b, "8 %d append pid: 7 sm_id: %d %s |\n8 %d written 1 entries starting at 2: status 0\n", at+7+20*j, id+4, state, at+8+20*j)
		}
		fmt.Fprintf(&b, "8 %d apply-request pid: 7 sm_id: %d COMPLETE |\n8 %d exec pid: 7 sm_id: %d DONE |\n", at+90, id+2, at+91, id+1)
	}
	return b.String()
}

// repeated is a trace that repeats the lines of process 7, each time with another process.
type repeated struct {
	text string
	left int // how many bytes it still has
	rest string
	pid  int
}

func (r *repeated) Read(b []byte) (int, error) {
	if r.left <= 0 {
		return 0, io.EOF
	}
	if r.rest == "" {
		r.pid++
		r.rest = strings.ReplaceAll(r.text, "pid: 7 ", fmt.Sprintf("pid: %d ", r.pid))
	}
	n := copy(b, r.rest)
	r.rest = r.rest[n:]
	r.left -= n
	return n, nil
}

// The memory does not grow with the trace, even if every line is about a new machine.
func TestMemory(t *testing.T) {
	tier.FullOnly(t)
	var b strings.Builder
	for i := range 10_000 {
		fmt.Fprintf(&b, "7 %d entry pid: 7 sm_id: %d CREATED |\n", i, i+1)
	}
	r := dqlite.NewReader(&repeated{text: long(b.String()), left: 72 << 20})
	early := int64(0)
	each(t, r, func([]sm.Event) {
		if early == 0 && r.Counts().Machines > 300_000 {
			early = heaptest.Live()
		}
	})
	if late := heaptest.Live(); r.Counts().Machines < 500_000 || early == 0 || late > early+4<<20 {
		t.Errorf("%d MB after %d machines, %d MB before", late>>20, r.Counts().Machines, early>>20)
	}
	runtime.KeepAlive(r)
}

// A reader refuses files that have much more content than their size suggests. A recording of a trace that repeats itself must
// not look like that.
func TestSave(t *testing.T) {
	tier.FullOnly(t)
	path := filepath.Join(t.TempDir(), "x.rsc")
	r := dqlite.NewReader(&repeated{text: long(writes(2000)), left: 64 << 20})
	if err := dqlite.Save(t.Context(), path, r); err != nil {
		t.Fatal(err)
	}
	l, err := load.Open(path, load.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	if err := l.Run(t.Context()); err != nil {
		t.Error(err)
	}
	if got := len(l.Timeline().View().Machines()); got != r.Counts().Machines+r.Counts().DerivedMachines || l.Progress().Damage.String() != "" {
		t.Errorf("%d of %d machines, damage %q", got, r.Counts().Machines, l.Progress().Damage)
	}
}

// A line that never seems to end is skipped.
func TestLongLine(t *testing.T) {
	for _, begin := range []string{"", "LIBDQLITE[000007] "} {
		line := io.LimitReader(zeros{}, 100<<20)
		r := dqlite.NewReader(io.MultiReader(strings.NewReader(begin), line, strings.NewReader("\n"+long("7 0 entry pid: 7 sm_id: 1 CREATED |\n"))))
		events, err := r.Next()
		if c := r.Counts(); err != nil || len(events) != 1+c.BadLines || c.OtherLines+c.BadLines != 1 || (c.BadLines == 1) != (begin != "") {
			t.Errorf("%q: %d events, %v, %+v", begin, len(events), err, c)
		}
	}
}

type zeros struct{}

func (zeros) Read(b []byte) (int, error) {
	clear(b)
	return len(b), nil
}

// A test suite has thousands of processes. Those without a node of their own share one, and attributes tell them apart.
func TestManyThreads(t *testing.T) {
	var b strings.Builder
	for i := range 1000 {
		fmt.Fprintf(&b, "%d %d append pid: %d sm_id: 1 START |\n", 1000+i, i, 1000+i)
	}
	timeline, r := read(t, long(b.String()))
	if c := r.Counts(); c.Nodes != replay.NodesMax || c.OtherThreads != 1000-replay.NodesMax+1 {
		t.Errorf("%+v", c)
	}
	last := timeline.View().Newest(replay.KindNamed("append"), "")
	var attributes []string
	for _, a := range last.Attrs() {
		attributes = append(attributes, a.Key+"="+a.String())
	}
	if got := last.Node() + " " + strings.Join(attributes, " "); got != "others process=1999 sm_id=1 thread=1999" {
		t.Error(got)
	}
}

// If traces were joined in the wrong order, the earlier one follows the later one at its own pace.
func TestJoinedInTheWrongOrder(t *testing.T) {
	tier.Slow(t)
	old := strings.ReplaceAll(long("9 0 append pid: 9 sm_id: 1 START |\n9 500 append pid: 9 sm_id: 1 DONE |\n"), "2026-11-22", "2026-11-20")
	timeline, r := read(t, long(writes(3000))+old)
	end := sm.Time(2999*250+91) * 1000
	m := timeline.View().Newest(replay.KindNamed("append"), "p9")
	if _, took := m.Motion(); m.Born() != end || took != 500_000 || r.Counts().LateLines != 2 {
		t.Errorf("born at %d, expected %d; took %d; %+v", m.Born(), end, took, r.Counts())
	}
}

func TestNoMachines(t *testing.T) {
	for _, trace := range []string{"", "\n", "7 0 dqlite node start\n", "7 0 entry-to-append opid: 7 dpid: 7 id: 1 id: 2 |\n"} {
		if events, err := dqlite.NewReader(strings.NewReader(long(trace))).Next(); !errors.Is(err, dqlite.ErrNoMachines) || len(events) != 0 {
			t.Errorf("%q: %d events, %v", trace, len(events), err)
		}
	}
	broken := errors.New("broken")
	if _, err := dqlite.NewReader(iotest.ErrReader(broken)).Next(); !errors.Is(err, broken) {
		t.Error(err)
	}
}

// FuzzReader reads anything. A timeline must accept all events, and every line is counted once.
func FuzzReader(f *testing.F) {
	f.Add(writes(2))
	f.Add("50 0 ps pid: 50 sm_id: 1 nothing |\n50 1 a-to-b opid: 50 dpid: 50 id: 1 id: 2 |\n51 0 x-attr pid: 50 sm_id: 1 k v |\n")
	f.Add("1 5 exec pid: 1 sm_id: 2 INITED |\n2 4 exec pid: 1 sm_id: 1 START |\n1 6 exec pid: 1 sm_id: 1 \x1b |\r\nLIBDQLITE[")
	f.Add("a lone CR\rends a line")
	f.Fuzz(fuzzOne)
}

func fuzzOne(t *testing.T, trace string) {
	trace = long(trace)
	timeline, r := read(t, trace)
	lines := 0
	for s := bufio.NewScanner(plaintext.NewReader(strings.NewReader(trace))); s.Scan(); {
		lines++
	}
	c := r.Counts()
	if got := c.StateLines + c.RelateLines + c.AttrLines + c.OtherLines + c.BadLines; got != lines {
		t.Errorf("%d of %d lines are counted", got, lines)
	}
	moves := 0
	for i := range timeline.Events() {
		if e := timeline.Event(i); e.Type == sm.Born || e.Type == sm.Moved || e.Type == sm.Failed {
			moves++
		}
	}
	if moves+c.SkippedLines < c.StateLines {
		t.Errorf("%d births and moves, %+v", moves, c)
	}
}

func BenchmarkReader(b *testing.B) {
	text, _ := io.ReadAll(&repeated{text: long(writes(2000)), left: 32 << 20})
	b.SetBytes(int64(len(text)))
	b.ReportAllocs()
	for b.Loop() {
		r := dqlite.NewReader(bytes.NewReader(text))
		each(b, r, func([]sm.Event) {})
	}
}
