package evidence

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

// spansMax is how many parts of a log a sentence or a cell names.
const spansMax = 3

// Spans returns the parts of the log store. There are several if an installed snapshot or damage has left a gap.
func (s *Server) Spans() []catalog.Range {
	all := spansOf(s.Store.Entries)
	if len(all) > 0 {
		all[0].First = s.Span().First
	}
	return all
}

// LogText returns the indexes in the log store, like "1–7, 208–213", or "".
func (s *Server) LogText() string { return spansText(s.Spans()) }

func spansOf(entries []Entry) (all []catalog.Range) {
	for _, e := range entries {
		if n := len(all); n > 0 && all[n-1].Last+1 == e.Index {
			all[n-1].Last = e.Index
		} else {
			all = append(all, catalog.Range{First: e.Index, Last: e.Index})
		}
	}
	return all
}

func spansText(spans []catalog.Range) (text string) {
	if n := len(spans); n > spansMax {
		return catalog.Range{First: spans[0].First, Last: spans[n-1].Last}.Text() + " with " + human.Plural(n-1, "gap")
	}
	for i, span := range spans {
		if i > 0 {
			text += ", "
		}
		text += span.Text()
	}
	return text
}

// leftovers returns the entries that are still in the log store, although a snapshot has replaced them.
func (s *Server) leftovers() []Entry { return s.Store.Entries[:len(s.Store.Entries)-len(s.log)] }

// hasSame reports whether a log has an entry.
func hasSame(log []Entry, e Entry) bool {
	at, found := position(log, e.Index)
	return found && log[at].Term == e.Term && log[at].Hash == e.Hash
}

// leftoverHolders returns the servers that have an entry as a leftover. It returns nil if a log still uses the entry.
func (c *Cluster) leftoverHolders(e Entry) ServerGroup {
	if slices.ContainsFunc(c.Servers, func(s *Server) bool { return hasSame(s.log, e) }) {
		return nil
	}
	return c.Servers.where(func(s *Server) bool { return hasSame(s.leftovers(), e) })
}

// leftoversCommitted returns up to where a server's leftovers are known to be committed. The leader that
// wrote the last entry of the snapshot had all earlier entries of its term, and everything before these.
func (s *Server) leftoversCommitted() uint64 {
	for _, e := range slices.Backward(s.leftovers()) {
		if e.Term == s.Snapshot().Term {
			return e.Index
		}
	}
	return 0
}
