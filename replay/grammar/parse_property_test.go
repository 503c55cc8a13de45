package grammar

import (
	"fmt"
	"math/rand"
	"reflect"
	"strings"
	"testing"
	"time"

	"raftscope/internal/base/bounds"
	"raftscope/internal/testing/tier"
	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/replay/rules"
	"raftscope/sm"
)

// maker makes random commands that use all fields.
type maker struct {
	*rand.Rand
	kinds []cond.Kind
	atoms []cond.Cond // atoms about an event that can hold together
}

func newMaker(seed int64) maker {
	return maker{Rand: rand.New(rand.NewSource(seed)), kinds: Kinds()}
}

func pick[T any](m maker, all ...T) T { return all[m.Intn(len(all))] }

func (m maker) yes() bool { return m.Intn(2) == 0 }

func (m maker) node() string { return fmt.Sprintf("n%d", 1+m.Intn(NodesMax)) }

func (m maker) text() string {
	alphabet := []string{"a", "Z", "0", "-", " ", "\t", "\n", `"`, `\`, ";", "#", "|", ">", "=", "(", "wait", "retry", "x5", "é", "\u202e", "\x00", "\xff", "--moves", "timeout=1s"}
	var b strings.Builder
	for n := m.Intn(6); n >= 0; n-- {
		b.WriteString(pick(m, alphabet...))
	}
	return b.String()
}

func (m maker) duration() time.Duration {
	return DurationMin + time.Duration(m.Int63n(int64(pick(m, time.Millisecond, time.Second, DurationMax-DurationMin))))
}

func (m maker) kind() cond.Kind { return pick(m, m.kinds...) }

func (m maker) ref() cond.Ref {
	n := uint64(1 + m.Int63n(1<<40))
	r := cond.Ref{Form: cond.RefForm(1 + m.Intn(int(cond.EntryAt))), Kind: m.kind().Name}
	switch r.Form {
	case cond.ByID:
		r.ID = n
	case cond.Nth:
		r.N = n
	case cond.NewestOn:
		r.Node = m.node()
	case cond.NthOn:
		r.Node, r.N = m.node(), n
	case cond.EntryAt:
		r.Kind, r.Node, r.Term, r.Index = "entry", m.node(), n, uint64(1+m.Intn(9))
	}
	return r
}

func (m maker) state(kind string) string {
	for _, k := range m.kinds {
		if k.Name == kind {
			return pick(m, k.States...)
		}
	}
	return ""
}

// withAtoms chooses the atoms of the next condition. They must be able to hold together, or the
// parser refuses them.
func (m maker) withAtoms() maker {
	k := m.kind()
	value, op := m.comparison()
	from, to := pick(m, "", m.state(k.Name)), m.state(k.Name)
	if m.yes() {
		from, to = to, from
	}
	m.atoms = []cond.Cond{
		cond.NodeIs{Node: m.node()}, cond.KindIs{Kind: k.Name}, cond.StateIs{State: m.state(k.Name)}, cond.MoveIs{From: from, To: to},
		cond.TypeIs{Type: sm.Born + sm.EventType(m.Intn(int(sm.Violation)))}, cond.Slow{Than: m.duration()},
		cond.HasAttr{Key: pick(m, "real-sync", "term", "x_1.y"), Op: op, Value: value}, cond.Says{Text: m.text()},
	}
	return m
}

// comparison makes a random operator and value.
func (m maker) comparison() (cond.Value, cond.Op) {
	value := pick(m, cond.Number(m.Int63()-m.Int63()), cond.Text(m.text()), cond.Text("17"))
	if value.IsNum {
		return value, m.op()
	}
	return value, pick(m, cond.Equal, cond.NotEqual)
}

func (m maker) op() cond.Op { return cond.Op(1 + m.Intn(int(cond.GreaterEqual))) }

func (m maker) cond(depth int) cond.Cond {
	if m.atoms == nil {
		m = m.withAtoms()
	}
	if depth > 0 && m.yes() {
		a, b := m.cond(depth-1), m.cond(depth-1)
		return pick[cond.Cond](m, cond.Not{C: a}, cond.And{A: a, B: b}, cond.Or{A: a, B: b})
	}
	if m.yes() {
		return pick(m, m.atoms...)
	}
	r, k := m.ref(), m.kind()
	value, op := m.comparison()
	order := cond.Order{}
	for range 2 + m.Intn(3) {
		s := m.ref()
		order.Steps = append(order.Steps, cond.OrderStep{Machine: s, State: m.state(s.Kind)})
	}
	return pick[cond.Cond](m,
		cond.Leader{}, cond.Leader{Node: m.node()},
		cond.NodeState{Node: m.node(), Role: pick(m, cond.Roles()...)},
		cond.Index{What: cond.NodeNumber(1 + m.Intn(int(cond.Term))), Node: pick(m, cond.AllNodes, m.node()), Op: m.op(), N: m.Uint64()},
		cond.MachineIs{Machine: r, State: m.state(r.Kind)},
		cond.LogsEqual{}, cond.StatesEqual{}, cond.Answered{}, cond.Idle{}, order,
		cond.Attr{Machine: r, Key: pick(m, "real-sync", "term", "x_1.y"), Op: op, Value: value},
		cond.Count{Kind: k.Name, Node: pick(m, "", m.node()), State: pick(m, "", m.state(k.Name)), Op: m.op(), N: m.Uint64()},
		cond.Told{Machine: r, What: cond.Answer(1 + m.Intn(int(cond.ToldNothing)))},
		cond.Fate{Machine: r, Fate: pick(m, cond.Fates()...)},
		cond.Spent{Machine: r, Part: pick(m, words.Texts(cond.SpentParts())...), Op: m.op(), Time: m.duration()},
		cond.Violation{}, cond.Violation{Rule: pick(m, rules.Names()...)},
		cond.CanWin{Node: m.node()},
		cond.Safe{Machine: r},
		cond.CommitTerm{Op: m.op(), N: m.Uint64()},
		cond.Violations{Rule: pick(m, "", pick(m, rules.Names()...)), Op: m.op(), N: m.Uint64()},
	)
}

func (m maker) times() int { return pick(m, 0, 2+m.Intn(TimesMax-1)) }

func (m maker) client() Command {
	if m.Intn(4) == 0 {
		return ClientStop{N: pick(m, 0, 1+m.Intn(20))}
	}
	c := Client{Rate: 1 + m.Intn(RateMax), Keys: 1 + m.Intn(clientKeysMax), Mix: defaultMix, Retry: m.yes(),
		Node: pick(m, LeaderNode, m.node()), Calls: pick(m, 0, 1+m.Intn(ClientCallsMax)), Stale: m.yes(), Timeout: pick(m, 0, timeoutMin+time.Duration(m.Intn(1e9)))}
	if m.yes() {
		c.Concurrency, c.Rate = 1+m.Intn(concurrencyMax), pick(m, 0, DefaultClient().Rate, c.Rate)
	}
	if m.yes() {
		weight := func() int { return pick(m, 0, m.Intn(WeightMax+1)) }
		c.Mix = CallMix{Set: weight(), Del: weight(), Incr: weight(), Add: weight(), CAS: weight(), Append: weight(), Get: 1 + m.Intn(WeightMax)}
	}
	return c
}

func (m maker) write() Write {
	w := Write{Node: pick(m, LeaderNode, m.node()), Op: pick(m, Set, Del, Incr, AddTo, CAS, Append, ApplyOp), Key: m.text(), Times: m.times(), Timeout: pick(m, 0, m.duration()), Retry: m.yes(), Wait: m.yes()}
	switch w.Op {
	case Set, Append:
		w.Args = []string{m.text()}
	case CAS:
		w.Args = []string{m.text(), m.text()}
	case Incr, AddTo:
		if m.yes() {
			w.Args = []string{fmt.Sprint(m.Int63() - m.Int63())}
		}
	}
	return w
}

// sides returns two lists of different nodes.
func (m maker) sides() (left, right []string) {
	all := DefaultCluster()
	all.Nodes = NodesMax
	names := all.NodeNames()
	m.Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })
	cut := 1 + m.Intn(NodesMax-1)
	return names[:cut], names[cut : cut+1+m.Intn(NodesMax-cut)]
}

func (m maker) print() Print {
	known := pick(m, Prints()...)
	p := Print{What: known.What}
	switch p.What {
	case PrintView:
		p.Place = Place{Page: Page(pick(m, Pages()...).Text), Subject: m.ref(), Row: m.ref(), Node: m.node(), List: pick(m, Lists()...)}
	case PrintTree, PrintPages, PrintStack:
		p.Machine = m.ref()
	case PrintNode, PrintData, PrintGoroutines, PrintRaft:
		if p.Node = pick(m, m.node(), LeaderNode); m.yes() {
			return Print{What: PrintMachine, Machine: m.ref()}
		}
	}
	for _, o := range known.Options {
		switch yes := m.yes(); o {
		case "--moves":
			p.Options.Moves = yes
		case "--views":
			p.Options.Views = yes
		case "--json":
			p.Options.JSON = yes
		case "--real":
			p.Options.Real = yes
		case "--field":
			p.Options.Field = "replState[n2].nextIndex"
		case "--depth":
			p.Options.Depth = m.Intn(DepthMax + 1)
		case "--kind":
			for range m.Intn(3) {
				p.Options.Kinds = append(p.Options.Kinds, m.kind().Name)
			}
		}
	}
	return p
}

func (m maker) cluster() Cluster {
	c := DefaultCluster()
	c.Nodes, c.Seed, c.Quiet, c.Pipelined, c.Start = 1+m.Intn(NodesMax), m.Uint64(), m.yes(), m.yes(), m.yes()
	if c.SharedDisk = m.yes(); m.yes() {
		c.Capture = DelayRange{time.Millisecond, time.Second}
	}
	c.Batching, c.Monotonic, c.LogCache = m.yes(), m.yes(), m.Intn(logCacheMax)
	if c.Nonvoters = m.Intn(c.Nodes); m.yes() {
		c.Voters = 1 + m.Intn(c.Nodes-c.Nonvoters)
	}
	if m.yes() {
		c.Leader = pick(m, c.Electable()...)
	}
	for _, r := range []*DelayRange{&c.Net, &c.Disk, &c.Exec, &c.Apply} {
		r.Lo = delayMin + time.Duration(m.Int63n(int64(delayMax-delayMin)))
		r.Hi = r.Lo + time.Duration(m.Int63n(int64(delayMax-r.Lo)+1))
	}
	c.Inflight, c.MaxAppendEntries, c.ProtocolVersion = 1+m.Intn(130), 1+m.Intn(1024), 1+m.Intn(3)
	c.LeaderLeaseTimeout = bounds.TimeoutMin + m.duration()/2
	c.HeartbeatTimeout = c.LeaderLeaseTimeout + m.duration()/8
	c.ElectionTimeout = c.HeartbeatTimeout + m.duration()/8
	c.TrailingLogs, c.SnapshotThreshold = m.Uint64(), m.Uint64()
	c.LogLevel, c.BatchApplyCh, c.ShutdownOnRemove = pick(m, "TRACE", "OFF", "DEBUG"), m.yes(), m.yes()
	return c
}

func (m maker) command() Command {
	left, right := m.sides()
	read := Read{Node: pick(m, LeaderNode, m.node()), Op: Get, Key: m.text(), Stale: m.yes(), Retry: m.yes(), Wait: m.yes()}
	return pick[Command](m,
		m.cluster(),
		RunUntil{Cond: m.cond(4), Timeout: pick(m, DefaultTimeout, m.duration())},
		m.write(), read, m.client(), m.print(),
		Step{N: 1 + m.Intn(StepsMax)}, Step{Machine: m.ref()}, Finish{Machine: m.ref()}, Advance{Duration: m.duration()},
		Cut{Left: left, Right: right, OneWay: m.yes()}, Heal{Left: left, Right: right, OneWay: m.yes()}, Heal{},
		Bandwidth{Left: left, Right: right, OneWay: m.yes(), Rate: pick(m, 0, rateMin, 1e8, rateMax)},
		m.fault(), m.fault(), Release{Machine: m.ref()}, Release{All: true}, Clear{Rule: 1 + m.Intn(99)}, Clear{All: true},
		Truncate{Entries: pick(m, 0, 3), Acknowledged: pick(m, ByPower, ByWipe), NoWait: m.yes()}, Truncate{Machine: m.ref(), Acknowledged: ByWipe},
		Truncate{}, Truncate{Node: pick(m, "", m.node()), From: pick(m, 0, m.Uint64()>>2), Entries: pick(m, 0, 3, entriesMax), Plan: m.yes()},
		Freeze{Node: m.node()}, Disk{Node: m.node(), State: pick(m, DiskFull, DiskHeal)}, Disk{Node: m.node(), State: DiskFull, OnlyGrowth: true},
		DiskQueue{Node: m.node(), Op: QueueAppend, N: 1 + m.Intn(queueEntriesMax)},
		DiskQueue{Node: m.node(), Op: pick(m, QueueTruncate, QueueCompact), Index: 1 + m.Uint64()>>3}, DiskQueue{Node: m.node(), Op: QueueClose}, Disk{Node: m.node(), State: DiskUnreadable, Index: 1 + m.Uint64()>>3}, Thaw{Node: m.node()},
		Snapshot{Node: pick(m, LeaderNode, m.node()), Wait: m.yes()},
		Stop{Node: m.node()}, Crash{Node: m.node()}, Restart{Node: m.node()},
		PowerCut(m.node(), nil), SyncAgain(m.node(), nil), Disk{Node: m.node(), State: DiskNoSync, Flush: pick(m, 0, flushMin, DefaultFlush)},
		m.forge(), m.forge(), Forge{Nodes: left, NoLog: true, NoSnapshots: m.yes()}, Forge{Nodes: left, NoSnapshots: true, Term: 7},
		Address{Node: m.node(), Address: pick(m, "10.0.0.9:8300", "[::1]:80", m.node())}, Restore{From: m.node(), Wait: m.yes()}, Recover{Nodes: left}, Recover{Nodes: left, Peers: right}, Start{}, Start{Nodes: left}, Timeouts{Node: m.node(), Factor: float64(1+m.Intn(9999)) / 100},
		Change{Verb: pick(m, AddVoter, AddNonvoter, Promote, Demote, Remove), Node: m.node(), Wait: m.yes()},
		Change{Verb: AddVoter, Node: m.node(), New: true, Wait: m.yes()},
		Reload{Node: pick(m, cond.AllNodes, m.node()), Values: map[string]string{"TrailingLogs": fmt.Sprint(m.Uint64()), "ElectionTimeout": "2s"}},
		Transfer{Node: pick(m, "", m.node()), Wait: m.yes()}, Elect{Node: m.node(), Wait: m.yes()},
		Break{Cond: cond.Changed{Node: m.node(), Field: pick(m, "leader", "last")}, Once: m.yes(), Ignore: m.Intn(3)},
		Break{Cond: m.cond(3), Once: m.yes(), Ignore: pick(m, 0, 1+m.Intn(IgnoreMax))},
		Enable{N: 1 + m.Intn(BreakMax)}, Disable{N: 1 + m.Intn(BreakMax)}, Delete{N: m.Intn(BreakMax)},
		Run{Timeout: pick(m, DefaultTimeout, m.duration())},
		Expect{Cond: m.cond(3)}, Note{Text: "a " + strings.TrimSpace(words.Quote(m.text()))},
	)
}

func TestEveryCommandPrintsItself(t *testing.T) {
	tier.Slow(t)
	m := newMaker(1)
	for range tier.Size(20_000) {
		want := m.command()
		text := Typed(want)
		if rest, ok := strings.CutPrefix(text, "note "); ok && words.CheckLine(1, rest) != nil {
			continue // notes cannot contain control characters
		}
		all, err := ParseLine(1, text)
		if err != nil || len(all) != 1 || !reflect.DeepEqual(unplaced(all[0]), want) {
			t.Fatalf("%#v prints as %q, which parses to %#v, %v", want, text, all, err)
		}
	}
}

func FuzzParse(f *testing.F) {
	m := newMaker(2)
	for range 60 {
		f.Add(m.command().String())
	}
	f.Add(`cluster nodes=3 ; run until leader timeout=3s # then`)
	f.Add("\xff\x00\x1b")
	f.Fuzz(func(t *testing.T, text string) {
		all, err := ParseLine(1, text)
		if err != nil {
			if len(err.Error()) > 2000 || words.CheckLine(1, err.Error()) != nil {
				t.Errorf("ParseLine(%q): not one clear line: %q", text, err)
			}
			return
		}
		for _, c := range all {
			printed := Typed(c)
			if err := words.CheckLine(1, printed); err != nil {
				if len(printed) > words.LineBytesMax {
					continue // escapes made the line too long
				}
				t.Errorf("%q prints as %q: %v", text, printed, err)
			}
			again, err := ParseLine(1, printed)
			if err != nil || len(again) != 1 || !reflect.DeepEqual(unplaced(again[0]), unplaced(c)) {
				t.Errorf("%q prints as %q, which parses to %#v, %v", text, printed, again, err)
			}
		}
	})
}
