package shrink

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"
	"unicode"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/history"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Work measures runs by what happens in them, so that it is the same on every computer. One unit is
// what an event costs.
type Work int64

const (
	// DefaultBudget takes 25 s to 50 s of processor time. Most searches end sooner.
	DefaultBudget Work = 4_000_000

	workPerRun    Work = 2500 // to start the process
	workPerSecond Work = 80   // for the heartbeats of one node, which have no events
	workIfStuck        = DefaultBudget / 3
)

// scriptTester runs scripts, and says whether they show the class.
type scriptTester struct {
	base    string                   // the folder in which relative paths begin
	class   knownbugs.ViolationClass // zero: any, until the first run has shown one
	death   string                   // for knownbugs.ProcessRule: how the process must die, see manner
	ofWrite bool                     // a new violation must be about a lost write, not just a no-op, since the first one was
	failure string                   // of the first command that failed in the last run
	excused bool                     // a run has broken rules, but not through raft's fault
	runs    int
	spent   Work
}

func newScriptTester(file *grammar.File, class knownbugs.ViolationClass) *scriptTester {
	return &scriptTester{base: filepath.Dir(file.Name), class: class}
}

// first runs a file as it is, and settles which class to look for.
func (l *scriptTester) first(ctx context.Context, file *grammar.File) (*reproduction, error) {
	if file.Cluster.Wall {
		return nil, fmt.Errorf("%s has clock=wall, so its runs differ. Expected the virtual clock", file.Name)
	}
	o, err := l.run(ctx, scriptOf(file.Cluster, file.Commands()), strict)
	if err != nil {
		return nil, err
	}
	if o == nil {
		why := "breaks no invariant"
		if l.class.Rule != "" {
			why = "does not show " + l.class.String()
		} else if l.excused {
			why = "shows no bug in raft. To see what breaks its invariants, run it"
		}
		if l.failure != "" {
			why += ". " + human.Clean(l.failure)
		}
		return nil, fmt.Errorf("%w: %s %s", ErrNotBroken, file.Name, why)
	}
	if l.class = o.diagnosis.Class; l.class.Rule == knownbugs.ProcessRule {
		l.death = manner(o.diagnosis.Violation.Sentence)
	}
	l.ofWrite = l.class.New() && losesWrite(o.view, o.diagnosis.Violation)
	return o, nil
}

// losesWrite reports whether a leader lacks a committed entry of a client.
func losesWrite(v replay.View, broken rules.Violation) bool {
	return broken.Rule == rules.LeaderCompleteness && slices.ContainsFunc(broken.Machines, func(id sm.ID) bool {
		m := v.Machine(id)
		return m.Known() && m.Text(catalog.AttrType) == catalog.TypeCommand
	})
}

// run runs a script. The outcome is nil if the class does not show. Errors are those of ctx and of this computer.
func (l *scriptTester) run(ctx context.Context, s editableScript, m adaptMode) (*reproduction, error) {
	session, err := engine.Start(s.cluster, engine.SessionOptions{Base: l.base, Reads: grammar.FilesRead(s.commands()), Whole: true})
	if err != nil {
		return nil, err
	}
	defer session.Close()
	defer context.AfterFunc(ctx, session.Kill)()
	r := &scriptRunner{
		tester: l, session: session, plan: s, mode: m, nodes: s.cluster.NodeNames(), mapping: newNodeMapping(s.cluster.Nodes),
		rules: map[int]int{}, clients: map[int]int{},
	}
	o := r.run()
	l.runs, l.failure = l.runs+1, r.failure
	l.spent += workPerRun + Work(session.Timeline().Events()) + workPerSecond*Work(s.cluster.Nodes)*Work(r.uptime()/time.Second)
	if errors.Is(r.err, engine.ErrStuck) {
		l.spent += workIfStuck
	}
	switch {
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case errors.Is(r.err, engine.ErrHost):
		return nil, r.err
	}
	return o, nil
}

// diagnose returns the violation of the class in a run, if there is one.
func (l *scriptTester) diagnose(v replay.View) (d knownbugs.Diagnosis, ok bool) {
	verdict := history.CheckRun(context.Background(), v)
	all := knownbugs.Explain(v, verdict)
	l.excused = len(all) == 0 && (v.CountBroken("") > 0 || !verdict.OK())
	if l.class.Rule == "" && slices.ContainsFunc(all, func(d knownbugs.Diagnosis) bool { return !d.Class.NearMiss }) {
		all = slices.DeleteFunc(all, func(d knownbugs.Diagnosis) bool { return d.Class.NearMiss }) // keep the damage
	}
	i := slices.IndexFunc(all, func(d knownbugs.Diagnosis) bool { return l.class.Rule == "" || d.Class.Equal(l.class) })
	if i < 0 || l.ofWrite && !losesWrite(v, all[i].Violation) {
		return d, false
	}
	return all[i], true
}

// wantsDeath reports whether a process that has died for a reason shows the class.
func (l *scriptTester) wantsDeath(reason string) bool {
	wanted := l.class.Rule == "" || l.class.Rule == knownbugs.ProcessRule
	return wanted && (l.death == "" || l.death == manner(reason))
}

// manner returns why a process died, without the numbers of nodes, entries and addresses.
func manner(reason string) string {
	words := strings.Fields(reason)
	return strings.Join(slices.DeleteFunc(words, func(w string) bool { return strings.ContainsFunc(w, unicode.IsDigit) }), " ")
}

// errUnlike means that a text does not do what its script did.
var errUnlike = errors.New("the scenario gives another run")

// check runs a text like "raftscope run" does. name says where its relative paths begin.
func (l *scriptTester) check(ctx context.Context, text, name string) error {
	file, err := grammar.ParseFile(name, strings.NewReader(text))
	if err != nil {
		return err
	}
	v, err := scenario.Judge(ctx, file, scenario.Options{Whole: true})
	switch {
	case v.Kept == nil || errors.Is(err, engine.ErrHost):
		return err
	case l.class.Rule == knownbugs.ProcessRule && endsCluster(err):
		return nil
	}
	if _, ok := l.diagnose(v.Kept.View()); !ok || err != nil || !v.OK() {
		return errUnlike
	}
	return nil
}

// endsCluster reports whether an error of a command means that the cluster has ended.
func endsCluster(err error) bool {
	return errors.Is(err, engine.ErrDied) || errors.Is(err, engine.ErrStuck) || errors.Is(err, engine.ErrBroken)
}
