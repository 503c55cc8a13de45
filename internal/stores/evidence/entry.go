package evidence

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

// Text returns the contents of a server's entry, in at most n characters. It reads the files.
func (c *Cluster) Text(ctx context.Context, s *Server, index uint64, n int) (text string, err error) {
	return c.Excerpt(ctx, s, index, "", n)
}

// Excerpt is like Text. But if the entry contains a text that was searched for, it begins shortly before that.
func (c *Cluster) Excerpt(ctx context.Context, s *Server, index uint64, searched string, n int) (text string, err error) {
	const before = 12 // bytes
	at, found := position(s.Store.Entries, index)
	if !found {
		return "", fmt.Errorf("the log of %s has no entry %d", s.Name, index)
	}
	if i, found := configurationAt(s.Store.Configurations, index); found {
		return Printable([]byte(c.Members(s.Store.Configurations[i])), n), nil
	}
	if e := s.Store.Entries[at]; e.Size == 0 {
		return e.Type.String(), nil
	}
	err = s.Store.Log.Read(ctx, index, index, func(e Contents) bool {
		if from := Find(e.Data, searched) - before; from > before {
			text, e.Data, n = "…", e.Data[from:], n-1
		}
		text += Printable(e.Data, n)
		return false
	})
	return text, err
}

// Printable returns the text in binary data, in at most n characters. A dot stands for each run
// of other bytes. That makes the keys and values in msgpack and protobuf readable.
func Printable(data []byte, n int) string {
	var b strings.Builder
	for dot := false; len(data) > 0; {
		r, size := utf8.DecodeRune(data)
		data = data[size:]
		// Binary data often forms a rune by chance, so one only counts if it continues a text.
		text := unicode.IsPrint(r) && r != utf8.RuneError && (size == 1 || unicode.IsLetter(r) && !dot)
		if !text && dot {
			continue
		}
		if n--; n <= 0 && len(data) > 0 {
			return b.String() + "…"
		}
		if dot = !text; dot {
			r = '·'
		}
		b.WriteRune(r)
	}
	return b.String()
}

// MatchesMax is the largest number of matches that Search returns.
const MatchesMax = 10_000

// SearchMatch is an entry that has the text of a search.
type SearchMatch struct {
	Index  uint64
	Server *Server // the first one that has this entry
}

// Search returns the entries that contain a text, by index. It ignores the case of ASCII letters.
// It reads all logs, and returns at most the first MatchesMax matches.
func (c *Cluster) Search(ctx context.Context, text string) ([]SearchMatch, error) {
	var all []SearchMatch
	var lower []byte
	wanted := toLower(nil, []byte(text))
	for i, s := range c.Servers {
		if len(s.log) == 0 {
			continue
		}
		found := 0
		err := s.Store.Log.Read(ctx, s.log[0].Index, s.Last.Index, func(e Contents) bool {
			seen := slices.ContainsFunc(c.Servers[:i], func(other *Server) bool {
				same, ok := other.Entry(e.Index)
				return ok && same.Term == e.Term && same.Hash == e.Hash
			})
			if !seen {
				if lower = toLower(lower[:0], e.Data); bytes.Contains(lower, wanted) {
					all, found = append(all, SearchMatch{e.Index, s}), found+1
				}
			}
			return found < MatchesMax
		})
		if err != nil {
			return nil, err
		}
	}
	slices.SortStableFunc(all, func(a, b SearchMatch) int { return cmp.Compare(a.Index, b.Index) })
	return all[:min(len(all), MatchesMax)], nil
}

// Find returns where data first has a text, as Search compares them, or -1. It does not find an empty text.
func Find(data []byte, text string) int {
	if text == "" {
		return -1
	}
	return bytes.Index(toLower(nil, data), toLower(nil, []byte(text)))
}

// toLower is bytes.ToLower for binary data, which that function would change.
func toLower(dst, data []byte) []byte {
	dst = append(dst, data...)
	for i, b := range dst {
		if 'A' <= b && b <= 'Z' {
			dst[i] = b - 'A' + 'a'
		}
	}
	return dst
}

// LogShare is the entries of one kind in a log.
type LogShare struct {
	Kind    string `json:"kind"` // like "no-op", or "command 0x02" for the commands that begin with this byte
	Entries int    `json:"entries"`
	Bytes   int64  `json:"bytes"`
	Largest uint64 `json:"largest"` // the index of the largest one
}

// Shares says what fills the server's log, the most bytes first. It reads all its entries in memory.
func (s *Server) Shares() []LogShare {
	type kind struct {
		Type
		lead byte
	}
	var all []LogShare
	var largest []uint32
	places, leads := map[kind]int{}, map[byte]bool{}
	for _, e := range s.Store.Entries {
		if e.Type == Command {
			leads[e.Lead] = true
		}
	}
	// With one first byte it tells nothing, and with very many it is no type.
	typed := len(leads) > 1 && len(leads) <= 64
	for _, e := range s.Store.Entries {
		k := kind{Type: e.Type}
		if e.Type == Command && typed {
			k.lead = e.Lead
		}
		i, ok := places[k]
		if !ok {
			i, places[k] = len(all), len(all)
			all, largest = append(all, LogShare{Kind: e.Type.String(), Largest: e.Index}), append(largest, e.Size)
			if e.Type == Command && typed {
				all[i].Kind += fmt.Sprintf(" 0x%02x", e.Lead)
			}
		}
		all[i].Entries++
		all[i].Bytes += int64(e.Size)
		if e.Size > largest[i] {
			all[i].Largest, largest[i] = e.Index, e.Size
		}
	}
	slices.SortStableFunc(all, func(a, b LogShare) int { return cmp.Compare(b.Bytes, a.Bytes) })
	return all
}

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
