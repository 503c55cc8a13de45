package tui

import (
	"context"
	"fmt"
	"hash/fnv"
	"slices"
	"strings"
	"time"

	"raftscope/internal/stores/evidence"
)

// madeLog is a log whose contents follow from the index and the term of an entry.
type madeLog struct {
	entries []evidence.Entry
	data    func(evidence.Entry) []byte
	before  func(context.Context) error // is called before each read; may be nil
}

func (l *madeLog) Read(ctx context.Context, from, to uint64, each func(evidence.Contents) bool) error {
	if l.before != nil {
		if err := l.before(ctx); err != nil {
			return err
		}
	}
	first := l.entries[0].Index
	for _, e := range l.entries[from-first : min(to-first+1, uint64(len(l.entries)))] {
		if !each(evidence.Contents{Entry: e, Data: l.data(e)}) {
			break
		}
	}
	return nil
}

// catalogData returns what a service catalog might keep in an entry: a byte for the type, then msgpack.
func catalogData(e evidence.Entry) []byte {
	switch n := e.Index*7 + e.Term; {
	case e.Type != evidence.Command:
		return nil
	case n%9 == 0:
		return fmt.Appendf(nil, "\x00\x83\xa4Node\xa6web-%02d\xa7Address\xa910.1.0.%d\xa5Check\xacservice:web\xa6Status\xa7passing", n%40, n%40)
	case n%5 == 0:
		return fmt.Appendf(nil, "\x03\x82\xa7Session\xa8%08x\xa3TTL\xa315s", uint32(n*2654435761))
	default:
		return fmt.Appendf(nil, "\x02\x83\xa2Op\xa3set\xa3Key\xadapp/config/%d\xa5Value\xd9\x40%s", n%97, strings.Repeat(fmt.Sprintf("%04d", n%1000), int(2+n%14)))
	}
}

// madeStore returns the files of a member. ends has pairs of a term and its last index, and the log begins at first.
func madeStore(path string, members []evidence.Member, member int, snapshot, first uint64, ends ...uint64) *evidence.Store {
	config := evidence.Configuration{Index: 1, Members: members}
	s := &evidence.Store{Path: path, Format: evidence.BoltDB, ID: members[member].ID, Size: 512 << 10, Free: int64(400-70*member) << 10}
	began := time.Date(2026, 3, 14, 16, 39, 40, 0, time.UTC)
	index := first
	for pair := range slices.Chunk(ends, 2) {
		for s.Term = pair[0]; index <= pair[1]; index++ {
			e := evidence.Entry{Index: index, Term: s.Term, Appended: began.Add(time.Duration(index%100_000*9+s.Term%10*700) * time.Millisecond).UnixNano()}
			switch n := len(s.Entries); {
			case index == 1:
				e.Type, s.Configurations = evidence.Config, []evidence.Configuration{config}
			case n > 0 && s.Entries[n-1].Term != e.Term:
				e.Type = evidence.Noop
			}
			data, hash := catalogData(e), fnv.New64a()
			if hash.Write(data); len(data) > 0 {
				e.Lead = data[0]
			}
			e.Hash, e.Size = hash.Sum64(), uint32(len(data))
			if s.Entries = append(s.Entries, e); index == snapshot {
				s.Snapshots = []evidence.Snapshot{{Path: path + "/snapshots/1", Index: index, Term: e.Term, Configuration: config, Size: 81_000}}
			}
		}
	}
	s.Vote = evidence.Vote{Term: s.Term, Candidate: members[int(s.Term-1)%len(members)].Address}
	s.Log = &madeLog{entries: s.Entries, data: catalogData}
	return s
}

// madeMembers returns n voters with UUIDs.
func madeMembers(n int) (all []evidence.Member) {
	for i := range n {
		id := fmt.Sprintf("%08x-9dad-11d1-80b4-00c04fd430c%d", uint32(i+3)*2654435761, i%10)
		all = append(all, evidence.Member{ID: id, Address: fmt.Sprintf("10.0.0.%d:8300", i+1)})
	}
	return all
}

// incidentFiles returns three servers. The second one led until it was cut off. Then the third one led, until all stopped.
func incidentFiles() evidence.Files {
	members := madeMembers(3)
	return evidence.Files{
		Stores: []*evidence.Store{
			madeStore("incident/consul-1", members, 0, 1490, 1365, 2, 1503, 3, 1564),
			madeStore("incident/consul-2", members, 1, 1450, 1311, 2, 1510),
			madeStore("incident/consul-3", members, 2, 1319, 1123, 2, 1503, 3, 1568),
		},
		Unused: []evidence.UnusedFile{{Path: "incident/consul-1/serf/local.snapshot", What: "a text file"}},
	}
}

// manyFiles returns n servers of a cluster with 10 members. They have long names, and large terms and indexes.
func manyFiles(n int) (f evidence.Files) {
	const base = 4_000_000_000
	members := madeMembers(10)
	for i := range n {
		ends := []uint64{1204, base + 40, 1310, base + 50 + uint64(i/2)}
		if i == 4 {
			ends = []uint64{1204, base + 47}
		}
		f.Stores = append(f.Stores, madeStore(fmt.Sprintf("backup/consul-server-%d.eu-west-1.example.com", i), members, i, base+20, base+1, ends...))
	}
	return f
}

// hostileFiles returns damaged files of two clusters. Their texts try to control the terminal, or to shift columns.
func hostileFiles() evidence.Files {
	const bad = "\x1b]52;c;b3duZWQ=\a\x1b[2J\u202e\xff"
	members := []evidence.Member{{ID: "a" + bad, Address: bad + ":1"}, {ID: "日本語のノード", Address: "e\u0301\t:2"}, {ID: strings.Repeat("x", 100_000), Nonvoter: true}}
	f := evidence.Files{Unused: []evidence.UnusedFile{{Path: "notes" + bad, What: "a text file" + bad}}}
	for i := range members {
		s := madeStore(fmt.Sprint("copy", i, bad), members, i, 0, 1, 1, 1, 2, uint64(4+i))
		s.Log.(*madeLog).data = func(evidence.Entry) []byte { return []byte(strings.Repeat(bad+"日本 e\u0301\r\n", 200)) }
		f.Stores = append(f.Stores, s)
	}
	f.Stores[0].Problems = []string{"it was copied while the server was writing, so its older state is shown" + bad}
	f.Stores[1].Entries[2].Hash++
	f.Stores[2].Format, f.Stores[2].Snapshots = bad, []evidence.Snapshot{{Path: bad, Index: 1<<63 + 5, Term: 1 << 63, Problem: bad}}
	f.Stores = append(f.Stores, madeStore("other", madeMembers(1), 0, 0, 1, 1, 3))
	return f
}
