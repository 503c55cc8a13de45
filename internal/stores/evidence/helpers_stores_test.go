package evidence_test

import (
	"context"
	"fmt"
	"hash/fnv"
	"strconv"
	"strings"

	"raftscope/internal/stores/evidence"
)

// members returns voters whose IDs are the given names.
func members(ids ...string) (all []evidence.Member) {
	for i, id := range ids {
		all = append(all, evidence.Member{ID: id, Address: fmt.Sprintf("10.0.0.%d:8300", i+1)})
	}
	return all
}

var (
	three = members("a", "b", "c")
	five  = members("a", "b", "c", "d", "e")
)

// memoryLog is the contents of a log, by index.
type memoryLog struct {
	store *evidence.Store
	data  map[uint64]string
}

func (l memoryLog) Read(_ context.Context, from, to uint64, each func(evidence.Contents) bool) error {
	for _, e := range l.store.Entries {
		if from <= e.Index && e.Index <= to && !each(evidence.Contents{Entry: e, Data: []byte(l.data[e.Index])}) {
			break
		}
	}
	return nil
}

type option func(*evidence.Store)

// store returns the files in a folder. terms is like "1 2x5": entry 1 has term 1 and the
// configuration, and the next 5 have term 2. The current term is that of the last entry.
func store(folder string, config []evidence.Member, terms string, options ...option) *evidence.Store {
	s := &evidence.Store{Path: "incident/" + folder, Format: evidence.BoltDB, Size: 64 << 10, Free: 16 << 10}
	s.Log = memoryLog{s, map[uint64]string{}}
	for run := range strings.FieldsSeq(terms) {
		term, count, _ := strings.Cut(run+"x1", "x")
		s.Term, _ = strconv.ParseUint(term, 10, 64)
		n, _ := strconv.Atoi(strings.TrimSuffix(count, "x1"))
		for range n {
			index := uint64(len(s.Entries) + 1)
			s.Entries = append(s.Entries, evidence.Entry{Index: index, Term: s.Term, Appended: 1.7e18 + int64(index)*1e6})
			contents(index, fmt.Sprintf("\x02set key%d term%d", index, s.Term))(s)
		}
	}
	if len(s.Entries) > 0 {
		configured(1, config)(s)
	}
	for _, o := range options {
		o(s)
	}
	return s
}

func contents(index uint64, data string) option {
	return func(s *evidence.Store) {
		h := fnv.New64a()
		h.Write([]byte(data))
		e := &s.Entries[index-1]
		e.Hash, e.Size, e.Lead = h.Sum64(), uint32(len(data)), data[0]
		s.Log.(memoryLog).data[index] = data
	}
}

func configured(index uint64, config []evidence.Member) option {
	return func(s *evidence.Store) {
		contents(index, fmt.Sprint(config))(s)
		s.Entries[index-1].Type = evidence.Config
		s.Configurations = append(s.Configurations, evidence.Configuration{Index: index, Members: config})
	}
}

func term(n uint64) option { return func(s *evidence.Store) { s.Term = n } }
func id(id string) option  { return func(s *evidence.Store) { s.ID = id } }

func vote(term uint64, address string) option {
	return func(s *evidence.Store) { s.Vote = evidence.Vote{Term: term, Candidate: address} }
}

// snapshot adds a snapshot with the first configuration.
func snapshot(index, term uint64) option {
	return func(s *evidence.Store) {
		s.Snapshots = append(s.Snapshots, evidence.Snapshot{Index: index, Term: term, Configuration: s.Configurations[0]})
		s.Snapshots[len(s.Snapshots)-1].SetChecksum(evidence.ChecksumMatches)
	}
}

// from removes the entries before an index.
func from(index int) option {
	return func(s *evidence.Store) { s.Entries, s.Configurations = s.Entries[min(index-1, len(s.Entries)):], nil }
}

func cluster(stores ...*evidence.Store) *evidence.Cluster {
	return evidence.New(evidence.Files{Stores: stores})
}
