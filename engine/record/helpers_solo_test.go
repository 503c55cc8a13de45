package record_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/record"
	"raftscope/engine/record/calls"
	"raftscope/internal/testing/disktest"
	"raftscope/recorder/wire"
)

// solo is a cluster of one recorded server in virtual time, for tests of what happens to its recording.
type solo struct {
	*record.Recorder
	t    *testing.T
	dir  string
	disk disktest.Disk
	node *raft.Raft

	mu  sync.Mutex
	log bytes.Buffer // of the recorder
}

// withSolo calls test at 00:00:01, when the server leads.
func withSolo(t *testing.T, o record.Options, test func(t *testing.T, s *solo)) {
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		s := &solo{t: t, dir: dir}
		o.Logger = hclog.New(&hclog.LoggerOptions{Output: &s.log, Mutex: &s.mu, TimeFormat: "04:05", TimeFn: func() time.Time { return time.Now().UTC() }})
		var err error
		s.Recorder, err = record.OpenOn(&s.disk, filepath.Join(dir, "n1.rsc"), o)
		s.check(err)
		defer s.Close()
		conf, store, snapshots, transport := singleServer()
		conf.TrailingLogs = 10
		s.node, err = s.NewRaft(conf, &register{}, store, store, snapshots, transport)
		s.check(err)
		defer func() { s.node.Shutdown().Error() }()
		s.sleep(time.Second)
		test(t, s)
	})
}

func (s *solo) check(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *solo) sleep(d time.Duration) {
	synctest.Sleep(d)
}

// marks returns the marks in a recording, each with its second, like "1 a, 3 b".
func (s *solo) marks(file []byte) string {
	s.t.Helper()
	var marks []string
	for _, b := range s.batches(file) {
		for _, r := range b.Records {
			if m, ok := r.Call.(calls.Mark); ok {
				marks = append(marks, fmt.Sprintf("%d %s", r.At/time.Second, m.Text))
			}
		}
	}
	return strings.Join(marks, ", ")
}

func (s *solo) batches(file []byte) (all []*calls.Batch) {
	s.t.Helper()
	rest, ok := bytes.CutPrefix(file, []byte(calls.Magic))
	if !ok {
		s.t.Fatalf("the file begins with %.40q", file)
	}
	var unpacker wire.Unpacker
	for len(rest) > 0 {
		h, err := wire.ParseFrameHeader(rest)
		s.check(err)
		payload, err := unpacker.Unpack(h, rest[wire.FrameHeaderLen:][:h.Length])
		s.check(err)
		b, err := calls.Decode(h, payload, nil)
		s.check(err)
		all, rest = append(all, b), rest[wire.FrameHeaderLen+h.Length:]
	}
	return all
}

func (s *solo) read(name string) []byte {
	s.t.Helper()
	file, err := os.ReadFile(filepath.Join(s.dir, name))
	s.check(err)
	return file
}

// wantFiles compares a line for each recording: its name and its marks.
func (s *solo) wantFiles(want ...string) {
	s.t.Helper()
	entries, err := os.ReadDir(s.dir)
	s.check(err)
	var lines []string
	for _, e := range entries {
		if strings.HasSuffix(e.Name(), ".rsc") {
			lines = append(lines, e.Name()+": "+s.marks(s.read(e.Name())))
		}
	}
	s.want(strings.Join(lines, "\n"), want...)
}

func (s *solo) wantLog(want ...string) {
	s.t.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.want(s.log.String(), want...)
}

// want compares a text with lines. Paths in the server's folder lose that folder.
func (s *solo) want(got string, lines ...string) {
	s.t.Helper()
	got = strings.TrimSuffix(strings.ReplaceAll(got, s.dir+string(filepath.Separator), ""), "\n")
	if want := strings.Join(lines, "\n"); got != want {
		s.t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
