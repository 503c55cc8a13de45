package scenario

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/hashicorp/go-hclog"

	"raftscope/internal/base/fsutil"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

// LogOptions say how the servers are configured.
type LogOptions struct {
	JSON  bool
	Level string    // the lowest level to write, like INFO; empty means all lines that the run has
	Start time.Time // when the run began; zero means 2000-01-01 UTC, as in virtual time

	From int // position of the first event that counts

	// Ahead says by how much the clock of each node is ahead of the true time.
	Ahead map[string]time.Duration
}

// errLogLevel means that hclog has no level of that name.
var errLogLevel = errors.New("expected TRACE, DEBUG, INFO, WARN or ERROR")

func (o LogOptions) level() (hclog.Level, error) {
	level := hclog.LevelFromString(cmp.Or(o.Level, "trace"))
	if level == hclog.NoLevel || level == hclog.Off {
		return 0, fmt.Errorf("got the level %q, %w", o.Level, errLogLevel)
	}
	return level, nil
}

// WriteLog writes the log of one node, with all its lives. It fails with errLogLevel, the error of w, or like window.Events.
func WriteLog(ctx context.Context, w io.Writer, run replay.View, node string, opt LogOptions) error {
	level, err := opt.level()
	if err != nil {
		return err
	}
	start := cmp.Or(opt.Start, time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)).Add(opt.Ahead[node])
	out := bufio.NewWriter(w) // it keeps the first error, which hclog drops
	var at sm.Time
	log := hclog.New(&hclog.LoggerOptions{
		Name: "raft", Level: level, Output: out, JSONFormat: opt.JSON,
		TimeFn: func() time.Time { return start.Add(time.Duration(at)) },
	})
	err = window.Events(ctx, run, opt.From, func(events []sm.Event) error {
		for i := range events {
			if e := &events[i]; e.Type == sm.Log && e.Node == node {
				message, args := parseLogArgs(e.Text)
				at = e.At
				log.Log(hclog.LevelFromString(e.Key), message, args...)
			}
		}
		return nil
	})
	return cmp.Or(err, out.Flush())
}

// SaveLogs writes the log of each node into the new file dir/NODE.log, and returns the paths. It creates dir if necessary. It fails with
// ErrLevel, with fs.ErrExist if one of the files exists, or with an error of the system.
func SaveLogs(ctx context.Context, dir string, run replay.View, opt LogOptions) (paths []string, err error) {
	if _, err := opt.level(); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	for _, node := range run.Roster() {
		name := node + ".log"
		if !filepath.IsLocal(name) || filepath.Base(name) != name { // a recording can come from anywhere
			return paths, fmt.Errorf("the node %q cannot be the name of a file", node)
		}
		path := filepath.Join(dir, name)
		file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
		if err != nil {
			return paths, err
		}
		if err := errors.Join(WriteLog(ctx, file, run, node, opt), fsutil.Sync(file), file.Close()); err != nil {
			return paths, err
		}
		paths = append(paths, path)
	}
	return paths, nil
}
