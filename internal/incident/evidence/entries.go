package evidence

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

// WriteEntries prints the entries in a range that a log still has, one per line, with tabs between
// index, term, standing, servers, time, size and text. Where logs conflict, each version is listed in turn.
// It fails if no log has any of them.
func (c *Cluster) WriteEntries(ctx context.Context, to io.Writer, wanted catalog.Range) error {
	w, none := bufio.NewWriter(to), true
	for _, r := range c.Ranges {
		for _, v := range r.Versions {
			holders := c.sorted(v.Servers)
			part := catalog.Range{First: max(r.First, wanted.First), Last: min(r.Last, wanted.Last)}
			if part.First > part.Last {
				continue
			}
			longest := holders.fullest(part)
			entries := longest.Entries(part)
			if len(entries) == 0 {
				continue
			}
			none = false
			var failed error
			err := longest.Store.Log.Read(ctx, entries[0].Index, part.Last, func(e Contents) bool {
				_, failed = fmt.Fprintf(w, "%d\tterm %d\t%s\t%s\t%s\t%s\t%s\n", e.Index, e.Term, v.Standing,
					strings.Join(names(holders), ","), e.timeText(), human.Bytes(int64(e.Size)), c.wholeText(longest, e))
				return failed == nil
			})
			if err = cmp.Or(failed, err); err != nil {
				return err
			}
		}
	}
	if none {
		return c.noEntries()
	}
	return w.Flush()
}

// noEntries says which entries the logs have instead of those that are wanted.
func (c *Cluster) noEntries() error {
	all := catalog.Range{First: math.MaxUint64}
	for _, s := range c.Servers {
		if n := len(s.log); n > 0 {
			all = catalog.Range{First: min(all.First, s.log[0].Index), Last: max(all.Last, s.log[n-1].Index)}
		}
	}
	if all.Last == 0 {
		return errors.New("the logs have no entries")
	}
	return fmt.Errorf("no log has these entries: the logs begin at entry %d and end at entry %d", all.First, all.Last)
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
