package cluster

import (
	"errors"
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"runtime"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/engine/internal/fault"
	"raftscope/engine/internal/replica"
	"raftscope/engine/internal/runtimeseed"
	"raftscope/engine/kv"
	"raftscope/internal/base/human"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// userApp is the application of `cluster app=NAME`.
type userApp struct {
	app   *app.App
	world *World
	group *replica.Group

	answered app.Calls // for App.Next
}

// host returns a node for package replica.
func (u *userApp) host(n *node, crash func(rule, sentence string)) replica.Node {
	return replica.Node{Name: n.name, Dir: n.dir, Release: n.release, Crash: crash, Garbage: u.world.addGarbage}
}

// stoppedHost is host for a node that cannot crash. The caller gets errors instead.
func (u *userApp) stoppedHost(n *node) replica.Node {
	u.world.seedApp(n)
	return u.host(n, func(_, _ string) {})
}

// seedApp makes the next random choices of the user's code depend only on the run's seed, the node and the time.
func (w *World) seedApp(n *node) { w.chance.Seed(runtimeseed.Name(n.name, "app")) }

// showBroken records that the user's code has broken a rule.
func showBroken(m *sm.Machine, rule, sentence string) {
	m.AttrText(catalog.AttrBroken, catalog.Broken{Rule: rule, Sentence: human.Clean(sentence)}.String())
}

// blameApp crashes the node because the user's code has broken a rule.
func (l *life) blameApp(rule, sentence string) {
	const sentenceMax = 600
	if !l.isDead() {
		sentence = human.Clean(human.Clip(sentence, sentenceMax))
		l.probe.Machine().AttrText(catalog.AttrBroken, catalog.Broken{Rule: rule, Sentence: sentence}.String())
		l.crash(catalog.Crash{Cause: catalog.CrashApp, Text: sentence}.String())
	}
}

func (u *userApp) firstRelease() app.Release { return u.app.FirstRelease() }

func (u *userApp) machine(l *life) appMachine {
	return userMachine{u.group.FSM(u.host(l.node, l.blameApp)), l}
}

// showRelease records which release a new life runs, if there are two.
func (l *life) showRelease() {
	if m, ok := l.machine.(userMachine); ok && m.Release() != "" {
		l.probe.Machine().AttrText(catalog.AttrRelease, m.Release())
	}
}

func (u *userApp) scratch(n *node) (raft.FSM, func(), error) {
	fsm := u.group.Scratch(u.stoppedHost(n))
	return fsm, func() { fsm.Close() }, fsm.Open()
}

func (u *userApp) openLog(l *life) (err error) {
	if u.app.Store == nil {
		return builtInApp{}.openLog(l)
	}
	store := u.group.Store(u.host(l.node, l.blameApp), runtime.Goexit)
	l.log = store
	u.world.seedApp(l.node)
	if l.node.gaps, err = store.Open(); err != nil {
		return HostError{err}
	}
	u.world.methods.SetStore(store.Unwrap())
	return nil
}

func (u *userApp) openStoppedLog(n *node) (_ nodeLog, err error) {
	if u.app.Store == nil {
		return builtInApp{}.openStoppedLog(n)
	}
	store := u.group.Store(u.stoppedHost(n), func() {})
	if n.gaps, err = store.Open(); err != nil {
		store.Close()
		return nil, refuse("open the log store of %s: %w", n.name, err)
	}
	return store, nil
}

func (u *userApp) openSnapshots(l *life, log hclog.Logger) (raft.SnapshotStore, error) {
	if u.app.Snapshots == nil {
		return builtInApp{}.openSnapshots(l, log)
	}
	s := l.machine.(userMachine)
	s.enter()
	snaps, err := s.OpenSnapshots(true)
	s.leave()
	if err != nil {
		return nil, HostError{fmt.Errorf("open the snapshots of %s: %w", l.node.name, err)}
	}
	l.snapshots.Store(snaps)
	return snaps, nil
}

func (u *userApp) borrowSnapshots(w *World, n *node) (raft.SnapshotStore, func(), error) {
	if u.app.Snapshots == nil {
		return builtInApp{}.borrowSnapshots(w, n)
	}
	if l := n.life; l != nil && !isClosed(n.gone) { // a second store on its files would disturb it
		if snaps := l.snapshots.Load(); snaps != nil {
			return snaps, func() {}, nil
		}
		return nil, nil, human.Advise(refuse("%s is still starting", n.name), "Type: advance 1s")
	}
	files := u.group.FSM(u.stoppedHost(n))
	snaps, err := files.OpenSnapshots(false)
	if err != nil {
		files.Close()
		return nil, nil, refuse("open the snapshot store of %s: %w", n.name, err)
	}
	return snaps, func() { files.Close() }, nil
}

func (u *userApp) adapt(call grammar.Command, random *fault.RandomStream) (grammar.Command, error) {
	data, err := u.draw(uint64(random.IntN(math.MaxInt32)), uint64(random.IntN(math.MaxInt32)))
	if err != nil {
		return nil, err
	}
	write, _ := call.(grammar.Write)
	if read, ok := call.(grammar.Read); ok {
		write.Node = read.Node
	}
	write.Op, write.Key, write.Args = grammar.ApplyOp, string(data), nil
	return write, nil
}

func (u *userApp) refuses(cmd grammar.Command) error {
	if r, ok := cmd.(grammar.Restart); ok && r.Upgraded && u.app.Old == nil {
		return human.Advise(fmt.Errorf("upgraded needs App.Old, but %s has none", u.app.Name), "Type: restart %s", r.Node)
	}
	if err := (grammar.Cluster{App: u.app.Name}).Refuses(cmd); err != nil {
		return err
	}
	forge, forges := cmd.(grammar.Forge)
	if forges && !forge.Empty && u.app.Snapshots != nil {
		return human.Advise(fmt.Errorf("this command needs raft's snapshot files, but %s has its own snapshot store", u.app.Name),
			"Leave out App.Snapshots to use it")
	}
	if u.app.Store != nil && grammar.StopsSyncs(cmd) {
		return human.Advise(fmt.Errorf("nosync needs raft.db, but %s has its own log store", u.app.Name), "Leave out App.Store to use it")
	}
	if _, queues := cmd.(grammar.DiskQueue); u.app.Store != nil && (queues || forges && !forge.Empty) {
		return human.Advise(fmt.Errorf("this command edits raft.db, but %s has its own log store", u.app.Name),
			"Leave out App.Store to use it")
	}
	return nil
}

// userMachine is the appMachine of a userApp. The life can end in any call of it.
type userMachine struct {
	*replica.FSM
	life *life
}

// enter precedes the user's code.
func (s userMachine) enter() { s.life.world.seedApp(s.life.node) }

// leave follows the user's code. If the life has ended, so does the goroutine, unless raft still needs it.
func (s userMachine) leave() {
	if s.life.isDead() && !s.life.probe.AwaitsRestore() {
		runtime.Goexit()
	}
	s.life.server.hasApplied(s.Applied())
	s.life.seed()
}

func (s userMachine) open() error {
	s.enter()
	if err := s.Open(); err != nil {
		return HostError{fmt.Errorf("open the data of %s: %w", s.life.node.name, err)}
	}
	s.leave()
	s.life.world.methods.SetFSM(s.Unwrap())
	if s.Found() > 0 {
		s.life.probe.FoundData(s.Found(), "")
	}
	s.Annotate(s.life.probe.Machine(), 0)
	return nil
}

func (s userMachine) skipRestore(snaps raft.SnapshotStore, newest *raft.SnapshotMeta) error {
	if newest.Index <= s.Given() { // then it is the app that has lost entries, if any
		return nil
	}
	var lacks bool
	_, r, err := snaps.Open(newest.ID)
	if err == nil {
		defer r.Close()
		s.enter()
		lacks, err = s.Lacks(r)
		s.leave()
	}
	if err != nil && !s.life.isDead() {
		return HostError{fmt.Errorf("read the snapshot of %s: %w", s.life.node.name, err)}
	}
	if lacks {
		if s.CheckUnrestored(newest); s.life.isDead() {
			runtime.Goexit()
		}
		s.life.probe.Skips(s.Given()+1, newest.Index)
	}
	return nil
}

// apply ignores the outcome, because failed and corrupted applies are refused.
func (s userMachine) apply(logs []*raft.Log, _ fault.Outcome, _ error) (responses []any) {
	s.life.world.service.beforeApply(logs...)
	s.enter()
	if batches, _ := s.Offers(); batches {
		responses = s.ApplyBatch(logs)
	} else {
		responses = []any{s.Apply(logs[0])}
	}
	s.leave()
	return responses
}

func (s userMachine) StoreConfiguration(index uint64, c raft.Configuration) {
	s.life.world.service.beforeApply(&raft.Log{Index: index, Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(c)})
	s.enter()
	s.FSM.StoreConfiguration(index, c)
	s.leave()
}

// Snapshot returns even if the life ends: see timedFSM.Snapshot.
func (s userMachine) Snapshot() (raft.FSMSnapshot, error) {
	s.enter()
	defer s.life.seed()
	return s.FSM.Snapshot()
}

func (s userMachine) Restore(r io.ReadCloser) error {
	s.enter()
	err := s.FSM.Restore(r)
	s.leave()
	return err
}

func (s userMachine) close() {
	s.enter()
	err := s.Close()
	if _, panicked := errors.AsType[*app.Panic](err); panicked { // the life has ended, so it has no events anymore
		s.life.world.buffer.Note(s.life.node.name + ": " + err.Error())
	} else if err != nil {
		s.life.hostFailed(err)
	}
}

func (u *userApp) describe(data []byte) string {
	label, _ := labelOf(u.app, data)
	return label
}

// quotedLabel returns a command as a sentence names it.
func quotedLabel(a *app.App, data []byte) string {
	label, hasQuotes := labelOf(a, data)
	if hasQuotes {
		return label
	}
	return strconv.Quote(label)
}

// labelOf returns the app's label, or else the command itself. A binary one gets quotes and escapes. If the label is clipped,
// a hash tells it from others.
func labelOf(a *app.App, data []byte) (label string, hasQuotes bool) {
	const labelMax = 120
	label = a.Label(data)
	if label == "" {
		label = string(data)
	}

	hasQuotes = isBinary(label)
	if hasQuotes {
		label = strconv.Quote(label)
	}
	label = human.Clean(label)
	if short := human.Clip(label, labelMax); short != label {
		return short + " #" + kv.Sum(string(data))[:8], hasQuotes
	}
	return label, hasQuotes
}

// isBinary reports whether cleaning would drop more than white space, so that different commands would look alike.
func isBinary(s string) bool {
	isDropped := func(r rune) bool { return human.Unsafe(r) && human.Clean(string(r)) != " " }
	return !utf8.ValidString(s) || strings.ContainsFunc(s, isDropped)
}

// App.Next runs in the cluster's process, so it gets the real answers, and no recording needs to hold them.

// rememberAnswer keeps what a client of the user's app has got, for App.Next.
func (w *World) rememberAnswer(command []byte, answer any) {
	if u, ok := w.app.(*userApp); ok && u.app.Next != nil {
		u.answered.Add(app.Call{Command: command, Answer: answer})
	}
}

// Draw returns a command of the user's app that may build on the answers so far. Between two commands, it has no
// effect on the run.
func (w *World) Draw(seed, stream uint64) ([]byte, error) {
	u, ok := w.app.(*userApp)
	if !ok {
		return nil, refuse("this cluster has no app")
	}
	command, err := u.draw(seed, stream)
	return command, refused(err)
}

func (u *userApp) draw(seed, stream uint64) ([]byte, error) {
	command, err := u.app.DrawAfter(rand.New(rand.NewPCG(seed, stream)), &u.answered)
	if err != nil || len(command) > 0 && len(command) <= grammar.CommandBytesMax {
		return command, err
	}
	from := "App.Command"
	if u.app.Next != nil {
		from += " or App.Next"
	}
	return nil, fmt.Errorf("%s returns %d bytes, expected 1 to %d", from, len(command), grammar.CommandBytesMax)
}
