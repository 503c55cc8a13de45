package engine_test

import (
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine"
	"raftscope/engine/app/nodedir"
	"raftscope/engine/kv"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/sm/catalog"
)

var powerSeeds = flag.Int("power-seeds", 4, "how many seeded runs with power cuts to compare with their files")

// powerRun is a seeded run with load, snapshots, changes of members, partitions and crashes.
type powerRun struct {
	*testing.T
	*engine.Session
	r     *rand.Rand
	nodes []string

	noSync, cutsPower bool
	writes            int
	safeAt            map[*replay.Machine]int // the entries that were called safe, and after how many events
}

func (p *powerRun) pick(all ...string) string { return all[p.r.IntN(len(all))] }

// try runs a command that the cluster may refuse.
func (p *powerRun) try(format string, args ...any) {
	line := fmt.Sprintf(format, args...)
	err := p.Do(enginetest.Commands(p.T, line)[0])
	if err != nil && !errors.As(err, new(*engine.CommandError)) {
		p.Fatalf("%s: %v", line, err)
	}
	if err == nil {
		p.Log(line)
	}
}

func (p *powerRun) start(seed uint64) {
	p.r = rand.New(rand.NewPCG(seed, 1))
	p.safeAt = map[*replay.Machine]int{}
	p.nodes = []string{"n1", "n2", "n3", "n4", "n5"}[:3+2*p.r.IntN(2)]
	line := fmt.Sprintf("cluster seed=%d nodes=%d TrailingLogs=%s HeartbeatTimeout=200ms ElectionTimeout=200ms LeaderLeaseTimeout=150ms %s",
		seed, len(p.nodes), p.pick("2", "20", "1000"), p.pick("", "", "disk-mode=pipelined", "log-store=monotonic"))
	p.Log(line)

	session, err := engine.Start(enginetest.Cluster(p.T, line), engine.SessionOptions{Whole: true})
	if err != nil {
		p.Fatal(err)
	}
	p.Session = session
	p.Cleanup(func() { session.Close() })

	p.try("advance %s", p.pick("1ms", "1s", "1s"))
	for _, node := range p.nodes {
		if flush := p.pick("", "1s", "2s", "30s"); flush != "" && p.noSync {
			p.try("disk %s nosync flush=%s", node, flush)
		}
	}
}

// load sends writes to each node that takes itself for the leader. Each has its own key.
func (p *powerRun) load() {
	for range 4 {
		for _, node := range p.nodes {
			if n := p.Timeline().View().Node(node); n.Up && n.Role == catalog.Leader {
				p.writes++
				p.try("write %s set k%d 1", node, p.writes)
			}
		}
		p.try("advance %s", p.pick("1ms", "4ms", "30ms", "200ms"))
	}
}

func (p *powerRun) crash(node string) {
	if p.cutsPower {
		node += " power"
	}
	p.try("crash %s", node)
}

func (p *powerRun) disturb() {
	node := p.pick(p.nodes...)
	switch p.r.IntN(9) {
	case 0, 1:
		p.crash(node)
	case 2:
		for _, node := range p.nodes {
			p.crash(node)
		}
		p.checkFiles()
		p.try("start all")
	case 3, 4:
		for _, other := range p.nodes {
			if other != node {
				p.try("cut %s | %s", node, other)
			}
		}
	case 5, 6:
		p.try("snapshot %s", node)
	case 7:
		p.try("%s %s", p.pick("demote", "remove", "add voter", "add voter"), node)
	case 8:
		p.try("transfer %s", node)
	}
}

func (p *powerRun) play(seed uint64) {
	p.start(seed)
	for range 16 {
		p.load()
		p.noteSafe()
		p.disturb()
		if p.r.IntN(2) == 0 {
			p.try("start all")
		}
		if p.r.IntN(3) == 0 {
			p.try("heal")
		}
	}

	p.try("heal")
	p.try("start all")
	p.try("advance 3s")
	p.load()
	p.try("advance 500ms")
	leader := p.Timeline().View().NewestLeader()
	for _, node := range p.nodes {
		p.try("crash %s", node)
	}
	p.checkSafe(p.checkFiles(), leader)
}

// entries yields the entry of each write that has one.
func (p *powerRun) entries(yield func(*replay.Machine) bool) {
	v := p.Timeline().View()
	for _, write := range v.ByKind(catalog.Exec) {
		if entry := v.Outcome(write).Entry; entry != nil && !yield(entry) {
			return
		}
	}
}

func (p *powerRun) noteSafe() {
	t := p.Timeline()
	for entry := range p.entries {
		if p.safeAt[entry] == 0 && t.At(t.Events()).Electorate(entry).Safety().Risk == election.Safe {
			p.safeAt[entry] = t.Events()
		}
	}
}

// nodeFiles is what raft's own libraries read in a node's directory.
type nodeFiles struct {
	log      []raft.Log
	term     uint64
	snapshot uint64
	data     *kv.Store // of the snapshot
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func readNode(t *testing.T, files fs.FS) nodeFiles {
	dir := filepath.Join(t.TempDir(), "node")
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	db := must(nodedir.Unsynced.Open(dir))
	n := nodeFiles{term: must(nodedir.Term(db, nodedir.KeyTerm)), data: kv.New()}
	db.Close()
	n.log = enginetest.StoredLogs(t, filepath.Join(dir, nodedir.Database))

	snapshots := must(nodedir.Unsynced.Snapshots(dir, hclog.NewNullLogger()))
	if all := must(snapshots.List()); len(all) > 0 {
		_, state, err := snapshots.Open(all[0].ID)
		if err := errors.Join(err, n.data.Restore(state)); err != nil {
			t.Fatal(err)
		}
		n.snapshot = all[0].Index
	}
	return n
}

// inLog reports whether a write's entry is in the log, even if a snapshot covers its index.
func (n nodeFiles) inLog(entry *replay.Machine) bool {
	return slices.ContainsFunc(n.log, func(log raft.Log) bool {
		set, err := kv.Decode(log.Data)
		return err == nil && set.String() == entry.Label()
	})
}

// has reports whether the node would start with a write.
func (n nodeFiles) has(entry *replay.Machine) bool {
	if _, index, _ := entry.Position(); index > n.snapshot {
		return n.inLog(entry)
	}
	var number int
	fmt.Sscanf(entry.Label(), "set k%d", &number)
	_, ok := n.data.Get(fmt.Sprint("k", number))
	return ok
}

// checkFiles compares the logs and the fates with the files, while all nodes are down.
func (p *powerRun) checkFiles() map[string]nodeFiles {
	p.try("advance 5ms")
	v := p.Timeline().View()
	files := map[string]nodeFiles{}
	for _, node := range p.nodes {
		n := readNode(p.T, p.Files(node))
		files[node] = n

		var got, want []string
		for _, entry := range v.LogBetween(node, 1, v.LogSpan(node).Stored) {
			got = append(got, entry.Subject())
		}
		for _, log := range n.log {
			want = append(want, fmt.Sprintf("%d/%d", log.Term, log.Index))
		}
		if !slices.Equal(got, want) || v.Node(node).Term != n.term {
			p.Fatalf("%s has term %d and the log %v, but its file has %d and %v", node, v.Node(node).Term, got, n.term, want)
		}
	}

	for entry := range p.entries {
		isKept := slices.ContainsFunc(p.nodes, func(node string) bool { return files[node].has(entry) })
		isStored := isKept || slices.ContainsFunc(p.nodes, func(node string) bool { return files[node].inLog(entry) })
		var agrees bool
		switch v.Fate(entry) {
		case replay.FateApplied, replay.FateCommitted, replay.FateUndecided, replay.FateLost:
			agrees = isStored
		default:
			agrees = !isKept
		}
		if !agrees {
			p.Fatalf("the fate of %s, %s, is %s. In the files: %t", entry.Subject(), entry.Label(), v.Fate(entry), isStored)
		}
	}
	return files
}

// checkSafe fails unless the last leader has each write that was called safe. A run that has broken raft may end without one.
func (p *powerRun) checkSafe(files map[string]nodeFiles, leader string) {
	for entry := range p.entries {
		has := func(node string) bool { return (node == leader || leader == "") && files[node].has(entry) }
		if at := p.safeAt[entry]; at > 0 && !slices.ContainsFunc(p.nodes, has) {
			p.Fatalf("%s, %s, was safe after %d events, but the leader %s lacks it", entry.Subject(), entry.Label(), at, leader)
		}
	}
}

// lost counts the acknowledged writes that are not applied in the end.
func (p *powerRun) lost() (n int) {
	v := p.Timeline().View()
	for _, write := range v.ByKind(catalog.Exec) {
		if o := v.Outcome(write); o.Told == catalog.ToldOK && o.Fate != replay.FateApplied {
			n++
		}
	}
	return n
}

// checkWindows asks a long run about the newest entries.
func (p *powerRun) checkWindows() {
	whole := p.Timeline()
	long := windowtest.Roll(p.T, whole, 1000, nil)
	for range 10 {
		events := whole.EndOfInstant(p.r.IntN(whole.Events()))
		part := must(long.At(p.Context(), events))
		n := whole.At(events).Node(p.pick(p.nodes...))
		last := catalog.Position{Term: n.LastTerm, Index: n.Last}
		answer := func(t *replay.Timeline) string {
			v := t.At(events)
			return fmt.Sprint(v.Cache(n.Name), v.PowerCuts(), v.Electorate(nil).PowerWinners(), v.Risk(last))
		}
		if got, want := answer(part.Timeline()), answer(whole); got != want {
			p.Fatalf("after %d events, a window says of %v\n%s, want\n%s", events, last, got, want)
		}
	}
}

func TestPowerCutsAgainstFiles(t *testing.T) {
	tier.OneShard(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}

	var runs, lost, safe int
	seeds := []uint64{9, 17, 32, 48, 87} // a snapshot keeps a lost entry, and its node skips the next one at that index
	seeds = append(seeds, 1080)          // a snapshot keeps a truncated entry, whose index has no other one yet
	for seed := range uint64(tier.Size(*powerSeeds)) {
		seeds = append(seeds, 1000+seed)
	}
	for _, seed := range seeds {
		t.Run(fmt.Sprint("cuts", seed), func(t *testing.T) {
			tier.SlowAfterFirst(t)
			p := &powerRun{T: t, noSync: true, cutsPower: true}
			p.play(seed)
			p.checkWindows()
			runs++
			lost += p.lost()
			safe += len(p.safeAt)
		})
		t.Run(fmt.Sprint("control", seed), func(t *testing.T) {
			tier.SlowAfterFirst(t)
			p := &powerRun{T: t, noSync: seed%2 == 0, cutsPower: seed%2 == 1}
			p.play(seed)
			if n := p.lost(); n > 0 {
				t.Errorf("%d acknowledged writes are lost", n)
			}
		})
	}

	t.Logf("%d runs have lost %d acknowledged writes, and kept %d safe ones", runs, lost, safe)
	if runs > 1 && (lost == 0 || safe == 0) {
		t.Error("the runs prove nothing")
	}
}
