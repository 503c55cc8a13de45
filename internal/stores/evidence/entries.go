package evidence

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

// WriteEntries prints the entries in a range that a log still has, one per line, with tabs between
// index, term, standing, servers, time, size and text. Where logs conflict, each version is listed in turn.
// Entries that a snapshot has replaced come first. It fails if no log has any of them.
func (c *Cluster) WriteEntries(ctx context.Context, to io.Writer, wanted catalog.Range) error {
	w := bufio.NewWriter(to)
	none := true
	write := func(s *Server, e Contents, standing CommitStatus, holders ServerGroup) error {
		none = false
		_, err := fmt.Fprintf(w, "%d\tterm %d\t%s\t%s\t%s\t%s\t%s\n", e.Index, e.Term, standing,
			strings.Join(names(holders), ","), e.timeText(), human.Bytes(int64(e.Size)), c.wholeText(s, e))
		return err
	}

	for _, s := range c.Servers {
		committed := s.leftoversCommitted()
		err := s.read(ctx, within(s.leftovers(), wanted), func(e Contents) error {
			switch holders := c.leftoverHolders(e.Entry); {
			case len(holders) == 0 || holders[0] != s:
				return nil
			case e.Index <= committed:
				return write(s, e, Committed, holders)
			default:
				return write(s, e, Undecided, holders)
			}
		})
		if err != nil {
			return err
		}
	}

	for _, r := range c.Ranges {
		for _, v := range r.Versions {
			holders := c.sorted(v.Servers)
			part := catalog.Range{First: max(r.First, wanted.First), Last: min(r.Last, wanted.Last)}
			if part.First > part.Last {
				continue
			}
			longest := holders.fullest(part)
			err := longest.read(ctx, longest.Entries(part), func(e Contents) error { return write(longest, e, v.Standing, holders) })
			if err != nil {
				return err
			}
		}
	}

	if none {
		return c.noEntries()
	}
	return w.Flush()
}

// read calls each for the contents of consecutive entries of the log store, until it fails.
func (s *Server) read(ctx context.Context, entries []Entry, each func(Contents) error) error {
	if len(entries) == 0 {
		return nil
	}
	var failed error
	err := s.Store.Log.Read(ctx, entries[0].Index, entries[len(entries)-1].Index, func(e Contents) bool {
		failed = each(e)
		return failed == nil
	})
	return cmp.Or(failed, err)
}

// noEntries says which entries the logs have instead of those that are wanted.
func (c *Cluster) noEntries() error {
	var spans []catalog.Range
	for _, s := range c.Servers {
		spans = append(spans, spansOf(s.Store.Entries)...)
	}
	if len(spans) == 0 {
		return errors.New("the raft logs have no entries")
	}

	slices.SortFunc(spans, func(a, b catalog.Range) int { return cmp.Compare(a.First, b.First) })
	all := spans[:1]
	for _, span := range spans[1:] {
		if last := &all[len(all)-1]; span.First <= last.Last+1 {
			last.Last = max(last.Last, span.Last)
		} else {
			all = append(all, span)
		}
	}
	return errors.New("no raft log has these entries: the files have " + spansText(all))
}

func (e Entry) timeText() string {
	if e.Appended == 0 {
		return "-"
	}
	return e.Time().Format(time.RFC3339Nano)
}

func (c *Cluster) wholeText(s *Server, e Contents) string {
	if i, found := configurationAt(s.Store.Configurations, e.Index); found {
		return "configuration: " + c.Members(s.Store.Configurations[i])
	}
	return cmp.Or(Printable(e.Data, math.MaxInt), e.Type.String())
}
