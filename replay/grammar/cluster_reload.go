package grammar

import (
	"cmp"
	"maps"
	"strings"

	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
)

// Reloadable reports whether the option can change while raft runs.
func (o Option) Reloadable() bool { return o.is(reloadable) }

func canReload(name string) bool {
	o, _ := OptionNamed(name)
	return o.Reloadable()
}

// Reload changes options with Raft.ReloadConfig. A node keeps them when it restarts.
type Reload struct {
	Pos
	Node   string            // or cond.AllNodes, which includes nodes that are added later
	Values map[string]string // by Option.Name, as Option.Value writes them
}

// String returns the command as text.
func (c Reload) String() string {
	text := "reload " + c.Node
	for _, o := range options() {
		text += nonempty(o.Name+"=", c.Values[o.Name])
	}
	return text
}

// Covers reports whether the command changes the options of a node.
func (c Reload) Covers(node string) bool { return c.Node == node || c.Node == cond.AllNodes }

func (c Reload) appliedTo(old Cluster) *Cluster {
	for _, o := range options() {
		if value, ok := c.Values[o.Name]; ok {
			o.set(&old, value)
		}
	}
	return &old
}

// reload reads [NODE|all] NAME=VALUE ...
func (r *Reader) reload() Command {
	c := Reload{Pos: r.At, Node: cond.AllNodes, Values: map[string]string{}}
	var all []commandOption
	for _, o := range options() {
		all = append(all, commandOption{name: o.Name + "=", doc: o.Doc, values: o.Range, hidden: !o.Reloadable(), set: func(v words.Word) {
			if !o.Reloadable() {
				problem := o.Name + " cannot change while raft runs"
				if hint := r.script.toSet([]string{o.Name + "=" + v.Text}, false); hint != "" {
					problem += ". " + hint
				}
				r.Err = Pos{r.At.Line, v.Column - len(o.Name+"=")}.problem(problem)
				return
			}
			var parsed Cluster
			r.setting(v, o.OptionInfo, func(text string) bool { return o.set(&parsed, text) })
			c.Values[o.Name] = o.get(&parsed)
		}})
	}
	if w := r.Peek(); !strings.Contains(w.Text, "=") && !canReload(w.Text) {
		r.Offer(w, choices(all)...)
		r.Also("an option like TrailingLogs=100")
		c.Node = r.nodeOrAll()
	}
	if r.options(all); len(c.Values) == 0 {
		r.Fail(r.Peek(), "an option: "+words.OneOf(words.Texts(choices(all))))
	}
	return c
}

// Settings are the options of each node of a running cluster. They never change, so goroutines can share them.
type Settings struct {
	common *Cluster
	own    map[string]*Cluster // of the nodes that a Reload has named
}

// Settings returns the settings with which the cluster starts.
func (c Cluster) Settings() *Settings { return &Settings{common: &c} }

// Of returns the options of a node. Do not change them.
func (s *Settings) Of(node string) *Cluster { return cmp.Or(s.own[node], s.common) }

// After returns the settings that a command leaves.
func (s *Settings) After(c Reload) *Settings {
	next := &Settings{s.common, map[string]*Cluster{}}
	if c.Node != cond.AllNodes {
		maps.Copy(next.own, s.own)
		next.own[c.Node] = c.appliedTo(*s.Of(c.Node))
		return next
	}
	next.common = c.appliedTo(*s.common)
	for node, old := range s.own {
		next.own[node] = c.appliedTo(*old)
	}
	return next
}
