package join

import (
	"slices"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/probe"
	"raftscope/engine/record/calls"
	"raftscope/sm/catalog"
)

// The probes never see an ID or an address, only the names in the run. So every sentence has the short name.

// name returns the name of a server, or "" for none.
func (r *retracer) name(id calls.ServerID) string {
	if id == "" {
		return ""
	}
	return r.source.Node(id)
}

func (r *retracer) configuration(c calls.Configuration) probe.Configuration {
	out := probe.Configuration{Index: c.Index}
	for _, m := range c.Members {
		name := r.name(m.ID)
		if slices.ContainsFunc(out.Servers, func(s raft.Server) bool { return string(s.ID) == name }) { // there are few names, but a list can be long
			continue
		}
		out.Servers = append(out.Servers, raft.Server{Suffrage: raft.ServerSuffrage(m.Suffrage), ID: raft.ServerID(name), Address: raft.ServerAddress(name)})
	}
	return out
}

func (r *retracer) log(e calls.Entry) probe.Log {
	log := probe.Log{Position: catalog.Position(e.Position), Type: raft.LogType(e.Type), Bytes: e.Size, Hash: hashText(e.Hash)}
	switch {
	case len(e.Members) > 0:
		c := r.configuration(calls.Configuration{Members: e.Members})
		log.Members = &c.Configuration
	case e.Type == calls.CommandEntry:
		log.Label = label(e.Label, e.Size)
	}
	return log
}

func label(described string, size int) string {
	if described == "" {
		return probe.SizeLabel(size)
	}
	return described
}

// line logs a line again. Its arguments get back the types that the probe looks for.
func (l *retracedLife) line(c calls.Line) {
	var args []any
	for _, a := range c.Args {
		var value any = a.Value
		switch {
		case a.Server:
			value = raft.ServerID(l.run.name(calls.ServerID(a.Value)))
		case a.Key == "error":
			value = errorOf(a.Value)
		}
		args = append(args, a.Key, value)
	}
	l.probe.Logger(hclog.Info).Log(hclog.Level(c.Level), c.Message, args...)
}
