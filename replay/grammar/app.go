package grammar

import (
	"errors"
	"fmt"
	"reflect"
	"regexp"

	"raftscope/internal/base/human"
	"raftscope/replay/cond/words"
	"raftscope/sm/catalog"
)

// AppOption names the user's state machine that the nodes run.
const AppOption = "app"

// CommandBytesMax is the size of the longest command for an app. Even with each byte escaped, it fits into a line.
const CommandBytesMax = 15 << 10

var appName = regexp.MustCompile(`^[\pL\pN_./-]+$`)

// validApp reports whether a cluster command can name an app so.
func validApp(name string) bool {
	return len(name) <= 200 && name != noneWord && appName.MatchString(name)
}

var appNames = orZero(noneWord, verbatim(Values{Unit: "NAME", Range: "the name of a sim.App", letters: words.AnyText}, validApp))

// appConflict returns an option that only the built-in state machine has.
func (c *Cluster) appConflict() optionConflict {
	switch {
	case c.App != "" && c.DataOnDisk:
		return optionConflict{"fsm", AppOption, "no fsm= with an app, which decides itself where its data is"}
	case c.App != "" && c.Batching:
		return optionConflict{"fsm-batch", AppOption, "no fsm-batch= with an app, which gets batches if it is a raft.BatchingFSM"}
	}
	return optionConflict{}
}

// Refuses says why a command does not work with the cluster's state machine, and what to type instead. It returns nil
// if the command works.
func (c Cluster) Refuses(cmd Command) error {
	if w, ok := cmd.(Write); ok && w.Op == ApplyOp && c.App == "" {
		return human.Advise(errors.New("apply needs your own state machine: cluster app=NAME"),
			"For the built-in one, type: write %s set KEY VALUE", w.Node)
	}
	if r, ok := cmd.(Restart); ok && r.Upgraded && c.App == "" {
		return human.Advise(errors.New("upgraded needs your own state machine with App.Old"),
			"For the built-in one, type: restart %s", r.Node)
	}
	if c.App == "" {
		return nil
	}
	if what, instead := onlyBuiltIn(cmd); what != "" {
		return human.Advise(fmt.Errorf("%s needs the built-in state machine, but this cluster runs %s", what, c.App), "%s", instead)
	}
	return nil
}

// onlyBuiltIn returns the part of a command that does not work with an app, or "".
func onlyBuiltIn(cmd Command) (what, instead string) {
	switch c := Plain(cmd).(type) {
	case Write:
		if c.Op != ApplyOp {
			return string(c.Op), "Type: write " + c.Node + " apply COMMAND"
		}
	case Read:
		return "read", "To see its state, type: print data NODE"
	case Client:
		if c.Mix != defaultMix || c.Keys != DefaultClient().Keys {
			return "a client with keys or weights", "Without them, it draws from App.Command"
		}
		if c.Stale {
			return "a client with stale reads", "Its clients only write"
		}
	case Fault:
		if c.Verb == Corrupt || c.Verb == Fail && (c.kind() == FSM || c.kind() == catalog.Entry.Name()) {
			return "a failed or corrupted apply", "You can hold or delay its applies"
		}
	case Forge:
		if len(c.Terms) > 0 || c.From != "" {
			return "a forged log", "Build the log with writes and faults"
		}
	}
	return "", ""
}

// hasApp reports whether the cluster is known to run an app.
func (s *scriptState) hasApp() bool { return s.app != nil && *s.app != "" }

// offers reports whether completion offers a command.
func (s *scriptState) offers(v Verb) bool {
	if v.Class == SetupClass {
		return !s.begun
	}
	return !v.needsKeys || !s.hasApp()
}

// checkFitsCluster fails if the cluster is known to refuse a command.
func (r *Reader) checkFitsCluster(cmd Command) {
	if r.Err != nil || r.script.app == nil {
		return
	}
	if err := (Cluster{App: *r.script.app}).Refuses(cmd); err != nil {
		r.Err = r.At.problem(err.Error())
	}
}

const upgradedWord = "upgraded"

// restart reads NODE [upgraded]. Only a cluster with an app offers that word.
func (r *Reader) restart() Command {
	c := Restart{Pos: r.At, Node: r.Node()}
	if r.script.hasApp() || r.Peek().Is(upgradedWord) {
		c.Upgraded = r.Word(upgradedWord, "run App.New instead of App.Old from now on")
	}
	return c
}

// Configured returns c with what edit changes in raft's default configuration. Options of c that differ from their
// defaults win. Config is raft.Config, which this package must not import. edit may be nil.
func Configured[Config any](c Cluster, edit func(*Config)) (_ Cluster, err error) {
	if edit == nil {
		return c, nil
	}
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("App.Config panics: %v", p)
		}
	}()
	config, edited := new(Config), DefaultCluster()
	copyRaftOptions(config, &edited)
	edit(config)
	copyRaftOptions(&edited, config)
	for _, o := range raftOptions() {
		if value := o.get(&edited); o.get(&c) == o.Default && !o.set(&c, value) {
			return c, fmt.Errorf("App.Config sets %s to %q, expected %s", o.Name, value, o.Range)
		}
	}
	if err := c.Check(); err != nil {
		return c, fmt.Errorf("App.Config: %w", err)
	}
	return c, nil
}

// copyRaftOptions copies between a *Cluster and a *raft.Config. Older releases of raft lack some fields.
func copyRaftOptions(to, from any) {
	for _, o := range raftOptions() {
		dst, src := reflect.ValueOf(to).Elem().FieldByName(o.Name), reflect.ValueOf(from).Elem().FieldByName(o.Name)
		if dst.IsValid() && src.IsValid() {
			dst.Set(src.Convert(dst.Type()))
		}
	}
}
