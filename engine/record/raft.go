package record

import (
	"cmp"
	"os"
	"runtime/debug"
	"strings"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
	"raftscope/engine/record/calls"
	"raftscope/engine/record/plug"
)

// NewRaft is raft.NewRaft, and records the server that it starts until that shuts down. You can call it several times, for other
// servers or after a shutdown. If r is nil or closed, it starts a server that is not recorded.
//
// Raft sees the same optional interfaces as without the recorder. Your code gets its own types back: the sink in
// FSMSnapshot.Persist, the reader in FSM.Restore, and the transport in SnapshotStore.Create. conf is not changed.
//
// Your logger gets the same lines as before. But if it has hclog's IncludeLocation, the location is in this package. Give raft a
// logger with an AdditionalLocationOffset of 1 to correct that.
//
// Raft reads requests and pipelined responses from channels, so the recorder must pass them on. That takes one goroutine for the
// transport, and one for each pipeline, even while it is off. Each can hold one message more than the transport would.
func (r *Recorder) NewRaft(conf *raft.Config, fsm raft.FSM, logs raft.LogStore, stable raft.StableStore, snaps raft.SnapshotStore,
	trans raft.Transport,
) (*raft.Raft, error) {
	own := *conf
	if r == nil || r.lives.isClosed() || logs == nil || stable == nil || snaps == nil || trans == nil {
		return raft.NewRaft(&own, fsm, logs, stable, snaps, trans)
	}
	l := newLife(r, r.describeServer(conf, trans), trans)
	early := earlyReader{logs, stable, snaps, &l.owed}
	l.state = r.readState(conf, early, early, early, trans)
	r.lives.add(l)

	failure := "it panicked" // unless it returns
	defer func() {
		if failure != "" {
			l.mark("raft did not start: " + failure)
			l.become(calls.Shutdown)
			l.end()
		}
	}()
	own.Logger = l.wrapLogger(loggerOf(conf), nil)
	node, err := raft.NewRaft(&own, l.wrapFSM(fsm), l.wrapLogs(logs), l.wrapStable(stable), l.wrapSnapshots(snaps), l.wrapTransport())
	if failure = l.errorText(err); err != nil {
		return nil, err
	}
	l.attach(node)
	return node, nil
}

func (r *Recorder) describeServer(conf *raft.Config, trans raft.Transport) calls.Server {
	_, canPreVote := trans.(tap.WithPreVote)
	return calls.Server{
		ID: calls.ServerID(conf.LocalID), Address: string(trans.LocalAddr()), Name: r.options.Name, Raft: raftVersion(),
		HeartbeatTimeout: conf.HeartbeatTimeout, CommitTimeout: conf.CommitTimeout,
		NoPreVote: tap.PreVoteDisabled(conf) || !canPreVote, NoRestore: conf.NoSnapshotRestoreOnStart, InTest: r.test != "",
		NoticesPauses: true,
	}
}

// raftVersion returns the version of hashicorp/raft in this program, or "".
func raftVersion() string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return ""
	}
	for _, m := range info.Deps {
		switch {
		case m.Path != "github.com/hashicorp/raft":
		case m.Replace != nil && strings.Contains(m.Replace.Path, plug.CopyPrefix):
			return m.Version
		default:
			return cmp.Or(m.Replace, m).Version
		}
	}
	return ""
}

// loggerOf returns the logger that raft would use (config.go, getOrCreateLogger).
func loggerOf(conf *raft.Config) hclog.Logger {
	if conf.Logger != nil {
		return conf.Logger
	}
	out := conf.LogOutput
	if out == nil {
		out = os.Stderr
	}
	return hclog.New(&hclog.LoggerOptions{Name: "raft", Level: hclog.LevelFromString(conf.LogLevel), Output: out})
}
