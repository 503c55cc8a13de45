package record

import (
	"fmt"
	"slices"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
	"raftscope/engine/record/calls"
)

// Lines of raft's log that tell more than their text.
const (
	lineFollower   = "entering follower state"      // raft.go, runFollower; the first argument is the Raft
	lineTransfer   = "starting leadership transfer" // raft.go, leaderLoop; a debug line, and the only sign of a transfer
	lineNoSnapshot = "failed to take snapshot"      // snapshot.go, runSnapshots
)

// Raft before v1.5.0 only requires hclog v0.9.1, which lacks these two.
const missingKey = "EXTRA_VALUE_AT_END" // hclog.MissingKey

type levelLogger interface {
	Log(level hclog.Level, msg string, args ...any)
}

// logger records raft's lines from INFO up, and passes all lines on. Each method calls the same method of the application's logger
// directly, so that the caller is always one frame further up.
type logger struct {
	hclog.Logger
	tap.Original
	life    *life
	implied []any // from With; not those that the application's logger had before
}

func (l *life) wrapLogger(inner hclog.Logger, implied []any) hclog.Logger {
	return &logger{inner, tap.Original{Value: inner}, l, implied}
}

// Log implements hclog.Logger.
func (g *logger) Log(level hclog.Level, msg string, args ...any) {
	g.record(level, msg, args)
	call := appCall{method: "Logger.Log"}
	defer g.life.watch(&call)
	g.Logger.(levelLogger).Log(level, msg, args...)
	call.returned = true
}

// Debug implements hclog.Logger.
func (g *logger) Debug(msg string, args ...any) {
	g.record(hclog.Debug, msg, args)
	call := appCall{method: "Logger.Debug"}
	defer g.life.watch(&call)
	g.Logger.Debug(msg, args...)
	call.returned = true
}

// Info implements hclog.Logger.
func (g *logger) Info(msg string, args ...any) {
	g.record(hclog.Info, msg, args)
	call := appCall{method: "Logger.Info"}
	defer g.life.watch(&call)
	g.Logger.Info(msg, args...)
	call.returned = true
}

// Warn implements hclog.Logger.
func (g *logger) Warn(msg string, args ...any) {
	g.record(hclog.Warn, msg, args)
	call := appCall{method: "Logger.Warn"}
	defer g.life.watch(&call)
	g.Logger.Warn(msg, args...)
	call.returned = true
}

// Error implements hclog.Logger.
func (g *logger) Error(msg string, args ...any) {
	g.record(hclog.Error, msg, args)
	call := appCall{method: "Logger.Error"}
	defer g.life.watch(&call)
	g.Logger.Error(msg, args...)
	call.returned = true
}

// With implements hclog.Logger.
func (g *logger) With(args ...any) hclog.Logger {
	return g.life.wrapLogger(g.Logger.With(args...), slices.Concat(g.implied, args))
}

// Named implements hclog.Logger.
func (g *logger) Named(name string) hclog.Logger {
	return g.life.wrapLogger(g.Logger.Named(name), g.implied)
}

// ResetNamed implements hclog.Logger.
func (g *logger) ResetNamed(name string) hclog.Logger {
	return g.life.wrapLogger(g.Logger.ResetNamed(name), g.implied)
}

func (g *logger) record(level hclog.Level, msg string, args []any) {
	l := g.life
	switch {
	case msg == lineFollower && len(args) > 1:
		if r, ok := args[1].(*raft.Raft); ok {
			l.attach(r)
		}
	case msg == lineNoSnapshot:
		l.lock()
		l.snapshots.due = false
		l.unlock()
	}
	if !l.on.Load() || level < hclog.Info && msg != lineTransfer {
		return
	}
	line := calls.Line{Level: calls.Level(level), Message: msg, Args: argsOf(slices.Concat(g.implied, args))}
	if !l.recorder.options.keepsTexts() {
		line.Strip(redacted)
	}
	l.settle()
	l.lock()
	defer l.unlock()
	switch {
	case msg == lineTransfer:
		l.keep(keepAfterElection)
	case level >= hclog.Warn:
		l.keep(keepAfterError)
	}
	add(l, line)
}

func argsOf(pairs []any) []calls.Arg {
	var args []calls.Arg
	for pair := range slices.Chunk(pairs[:min(len(pairs), 2*argsMax)], 2) {
		arg := argOf(pair[len(pair)-1])
		arg.Key = missingKey
		if len(pair) == 2 {
			arg.Key = fmt.Sprint(pair[0])
		}
		args = append(args, arg)
	}
	return args
}

// argOf returns an Arg without its key.
func argOf(value any) calls.Arg {
	switch v := value.(type) {
	case raft.Server:
		return calls.Arg{Value: string(v.ID), Server: true}
	case raft.ServerID:
		return calls.Arg{Value: string(v), Server: true}
	case raft.ServerAddress:
		return calls.Arg{Value: string(v), Server: true}
	case *raft.Server:
		return argAt(v)
	case *raft.ServerID:
		return argAt(v)
	case *raft.ServerAddress:
		return argAt(v)
	case hclog.Format:
		if len(v) > 0 {
			return calls.Arg{Value: fmt.Sprintf(fmt.Sprint(v[0]), v[1:]...)}
		}
	}
	return calls.Arg{Value: fmt.Sprint(value)}
}

func argAt[T any](p *T) calls.Arg {
	if p == nil {
		return argOf(nil)
	}
	return argOf(*p)
}
