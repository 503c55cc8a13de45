package replica

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/engine/probe"
)

// quirkyLog is raft's InmemStore with a quirk, which may be harmless.
type quirkyLog struct {
	*raft.InmemStore
	quirk string
	first uint64
}

func (s *quirkyLog) Close() error { return nil }

func (s *quirkyLog) FirstIndex() (uint64, error) {
	first, err := s.InmemStore.FirstIndex()
	return max(first, s.first), err
}

func (s *quirkyLog) GetLog(index uint64, log *raft.Log) error {
	err := s.InmemStore.GetLog(index, log)
	switch last, _ := s.LastIndex(); {
	case s.quirk == "out of range" && index > last:
		return errors.New("out of range")
	case s.quirk == "wraps":
		return errors.Join(err)
	case s.quirk == "drops the time":
		log.AppendedAt = time.Time{}
	case s.quirk == "drops extensions" || s.quirk == "drops the app's extensions":
		log.Extensions = nil
	case s.quirk == "reuses space" && index < s.first:
		log.Data = nil
	}
	return err
}

func (s *quirkyLog) DeleteRange(from, to uint64) error {
	first, _ := s.FirstIndex()
	last, _ := s.LastIndex()
	switch compacts := to < last; {
	case compacts && from != first:
		return errors.New("neither a prefix nor a suffix")
	case compacts && (s.quirk == "only moves FirstIndex" || s.quirk == "reuses space"):
		s.first = to + 1
		return nil
	case compacts && s.quirk == "frees segments":
		to -= to % 4
	case compacts && s.quirk == "compacts too much":
		to++
	case s.quirk == "excludes the end":
		to--
	}
	return s.InmemStore.DeleteRange(from, to)
}

func TestALogStoreOnlyOwesWhatRaftNeeds(t *testing.T) {
	for quirk, want := range map[string]string{
		"none": "", "only moves FirstIndex": "", "frees segments": "", "out of range": "", "drops the time": "", "drops extensions": "",

		"wraps":                      `GetLog(1) returns "log not found" instead of raft.ErrLogNotFound itself`,
		"reuses space":               "Data from GetLog(1) is not what StoreLogs got",
		"compacts too much":          `GetLog(6) returns "log not found" for a stored entry`,
		"excludes the end":           "GetLog(21) returns an entry instead of raft.ErrLogNotFound, after DeleteRange(20, 21)",
		"drops the app's extensions": "Extensions from GetLog(6)",
	} {
		t.Run(quirk, func(t *testing.T) {
			a := &app.App{Store: func(string) (app.Store, error) {
				return &quirkyLog{InmemStore: raft.NewInmemStore(), quirk: quirk}, nil
			}}
			var got string
			s := NewGroup(a, "").Store(Node{Name: "n1", Dir: t.TempDir(), Crash: func(_, sentence string) { got = sentence }}, func() {})
			s.Open()
			defer s.Close()
			extensions := probe.Extension(7)
			if quirk == "drops the app's extensions" {
				extensions = []byte("chunk 1")
			}
			for _, index := range []uint64{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 20, 21} { // a snapshot has left a gap
				s.StoreLog(&raft.Log{Index: index, Term: 1, Data: fmt.Append(nil, index), Extensions: extensions, AppendedAt: time.Unix(9, 0)})
			}
			s.DeleteRange(1, 5)
			s.DeleteRange(6, 9)
			s.DeleteRange(20, 21)
			var log raft.Log
			compacted, stored := s.GetLog(9, &log), s.GetLog(10, &log)
			if !strings.Contains(got, want) || want == "" && got != "" {
				t.Fatalf("got %q, want %q", got, want)
			}
			if want == "" && (compacted != raft.ErrLogNotFound || stored != nil || string(log.Extensions) != string(extensions)) {
				t.Errorf("raft gets %v for entry 9, and %v with %q for entry 10", compacted, stored, log.Extensions)
			}
		})
	}
}
