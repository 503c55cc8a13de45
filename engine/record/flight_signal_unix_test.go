//go:build unix

package record_test

import (
	"bufio"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/hashicorp/go-hclog"

	"raftscope/engine/record"
)

// Signals need the real clock.
func TestSignalWritesADump(t *testing.T) {
	s := &solo{t: t, dir: t.TempDir()}
	log, output := io.Pipe()
	rec, err := record.Open(filepath.Join(s.dir, "n1.rsc"),
		record.Options{OnlyDumps: true, Signal: syscall.SIGUSR2, Logger: hclog.New(&hclog.LoggerOptions{Output: output})})
	s.check(err)
	defer rec.Close()
	defer log.Close()
	conf, store, snapshots, transport := singleServer()
	node, err := rec.NewRaft(conf, &register{}, store, store, snapshots, transport)
	s.check(err)
	defer func() { node.Shutdown().Error() }()

	s.check(syscall.Kill(os.Getpid(), syscall.SIGUSR2))
	lines := bufio.NewScanner(log)
	for lines.Scan() && !strings.Contains(lines.Text(), "a dump") {
	}
	_, path, _ := strings.Cut(lines.Text(), "path=")
	if marks := s.marks(s.read(filepath.Base(path))); !strings.Contains(marks, "dump: signal: user defined signal 2") {
		t.Errorf("the marks are %q", marks)
	}
}
