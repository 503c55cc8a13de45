package evidence

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"raftscope/internal/base/human"
	"raftscope/internal/base/nodename"
	"raftscope/sm/catalog"
)

// textPage is plain text with sections. Sentences are wrapped, tables are not.
type textPage struct {
	strings.Builder
	width int
}

// say writes sentences after a margin. Further lines are indented as far.
func (p *textPage) say(margin, text string) {
	p.WriteString(human.Hang(margin, strings.TrimSpace(text), max(p.width, utf8.RuneCountInString(margin)+20)))
}

func (p *textPage) section(title string) { p.WriteString("\n" + title + "\n") }

func (p *textPage) table(rows [][]string) { p.WriteString(human.Columns("  ", rows)) }

// rowsMax limits the lists of a report. Its JSON has everything.
const rowsMax = 20

// ReportOption adds a part to the report of a cluster.
type ReportOption uint8

// WithShares always shows what fills the raft log. Without it, only a large log or a large entry does.
const WithShares ReportOption = 1

// Sizes in bytes from which it matters what fills a raft log.
const (
	largeLog   = 64 << 20
	largeEntry = 512 << 10 // raft.SuggestedMaxDataSize
)

// IsLarge reports whether the size of the server's log or of one of its entries can be a problem.
func (s *Server) IsLarge() bool {
	return s.Store.Size-s.Store.Free >= largeLog || slices.ContainsFunc(s.Store.Entries, func(e Entry) bool { return e.Size >= largeEntry })
}

// Report returns everything about the cluster as plain text, with sentences of at most width columns.
// It reads a few entries from the files.
func (c *Cluster) Report(ctx context.Context, width int, options ...ReportOption) string {
	p := &textPage{width: width}
	for _, f := range c.Findings {
		mark := "- "
		if f.IsProblem() {
			mark = "! "
		}
		p.say(mark, f.sentences())
	}
	p.section("Servers")
	p.table(c.serverRows())
	if len(c.Ranges) > 0 {
		title := "Entries"
		if slices.ContainsFunc(c.Ranges, Range.Conflict) {
			title += " (! conflicts with another server's)"
		}
		p.section(title)
		p.table(c.rangeRows())
		if more := len(c.Ranges) - rowsMax; more > 0 {
			fmt.Fprintf(p, "  %d more\n", more)
		}
	}
	shown := c.Servers.where((*Server).IsLarge)
	if len(shown) == 0 && slices.Contains(options, WithShares) {
		shown = c.Servers.where(func(s *Server) bool { return len(s.Store.Entries) > 0 })
	}
	if len(shown) > 0 {
		s := mostUpToDate(shown)
		p.section("What fills the raft log of " + s.Name + ", with the largest entry of each kind")
		p.table(c.shareRows(ctx, s, width))
	}
	return p.String()
}

// serverRows has one column for each server.
func (c *Cluster) serverRows() [][]string {
	var rows [][]string
	add := func(label string, cell func(*Server) string) {
		row := []string{label}
		for _, s := range c.Servers {
			row = append(row, cmp.Or(cell(s), "-"))
		}
		if label == "" || slices.ContainsFunc(row[1:], func(cell string) bool { return cell != "-" }) {
			rows = append(rows, row)
		}
	}
	known := func(s *Server, text string) string {
		if s.Assumed {
			return "unknown"
		}
		return cleanText(text)
	}
	add("", func(s *Server) string { return s.Name })
	add("term", func(s *Server) string { return fmt.Sprint(s.Store.Term) })
	add("voted for", c.VoteText)
	add("raft log", (*Server).LogText)
	add("last entry", func(s *Server) string { return entryText(s.Last.Index, s.Last.Term) })
	add("snapshot to", func(s *Server) string { return entryText(s.Snapshot().Index, s.Snapshot().Term) })
	add("last append, UTC", func(s *Server) string {
		if s.LastAppended().IsZero() {
			return ""
		}
		return s.LastAppended().Format(time.DateTime + ".000")
	})
	add("size", func(s *Server) string { return human.Bytes(s.Store.Size) })
	add("free", func(s *Server) string { return fmt.Sprintf("%d%%", s.Store.Free*100/max(s.Store.Size, 1)) })
	add("ID", func(s *Server) string { return known(s, nodename.ShortID(s.ID)) })
	add("address", func(s *Server) string { return known(s, s.Address) })
	add("calls itself", func(s *Server) string { return cleanText(s.ownAddress) })
	add("can win", func(s *Server) string { return s.Election.Text })
	add("format", func(s *Server) string { return string(s.Store.Format) })
	return rows
}

// VoteText returns a server's last vote, like "n2 in term 3", or "".
func (c *Cluster) VoteText(s *Server) string {
	vote := s.Store.Vote
	return unlessZero(vote.Term, fmt.Sprintf("%s in term %d", c.NameOf(vote.Candidate), vote.Term))
}

func entryText(index, term uint64) string {
	return unlessZero(index, fmt.Sprintf("%d of term %d", index, term))
}

func unlessZero(n uint64, text string) string {
	if n == 0 {
		return ""
	}
	return text
}

func (c *Cluster) rangeRows() [][]string {
	rows := [][]string{append(append([]string{""}, names(c.Servers)...), "")}
	for _, r := range c.Ranges[:min(len(c.Ranges), rowsMax)] {
		row := []string{r.Text()}
		for i := range r.Cells {
			row = append(row, r.cellText(i))
		}
		rows = append(rows, append(row, c.Fate(r)))
	}
	return rows
}

// cellText says what a server has in the range. "!" marks entries that conflict with others, unless only they are committed.
func (r Range) cellText(server int) string {
	cell := r.Cells[server]
	if cell.In == Nowhere {
		return "-"
	}
	v, text := r.Versions[cell.Version], "compacted"
	switch {
	case r.Alike() && len(r.Cells) > 1:
		return "alike"
	case cell.In == InSnapshot:
	case v.FirstTerm == v.LastTerm:
		text = fmt.Sprint("term ", v.LastTerm)
	case v.FirstTerm == 0:
		text = fmt.Sprint("terms up to ", v.LastTerm)
	default:
		text = fmt.Sprintf("terms %d–%d", v.FirstTerm, v.LastTerm)
	}
	if r.Twins && cell.In != InSnapshot {
		text += string(rune('a' + cell.Version%26))
	}
	if r.Conflict() && !v.Unmatched && v.support != confirmed && (v.Standing != Committed || len(r.committed()) > 1) {
		text += "!"
	}
	return text
}

func (c *Cluster) shareRows(ctx context.Context, s *Server, width int) (rows [][]string) {
	const most, before = 5, 50 // rows, and columns before the example
	shares := s.Shares()
	for _, share := range shares[:min(len(shares), most)] {
		text, err := c.Text(ctx, s, share.Largest, max(width-before, 20))
		if err != nil {
			text = cleanText(err.Error())
		}
		if share.Bytes == 0 {
			text = ""
		}
		rows = append(rows, []string{share.Kind, human.Plural(share.Entries, "entry"), human.Bytes(share.Bytes), text})
	}
	return rows
}

// Report returns the recovery as plain text, with sentences of at most width columns.
func (r *Recovery) Report(width int) string {
	p := &textPage{width: width}
	for _, doubt := range r.FirstDoubts(rowsMax) {
		p.say("! ", doubt)
	}
	if len(r.Doubts) > 0 {
		p.WriteString("\n")
	}
	p.say("", r.wholeHeadline())
	for _, o := range r.Outcomes {
		p.section(r.Title(o))
		for _, line := range r.Lines(o) {
			p.say(fmt.Sprintf("  %-13s ", line.Label), line.Text)
		}
	}
	if len(r.Better) > 0 {
		p.section("Better")
		for _, choice := range r.Better {
			p.say("  ", "Keep only "+list(choice.Keep)+". "+choice.Why)
			if r.Command != nil {
				p.WriteString("    " + r.Command(names(choice.Keep)) + "\n")
			}
		}
	}
	p.section("peers.json for " + list(r.Keep))
	if r.Risk != "" {
		p.say("! ", r.Risk)
	}
	p.WriteString(r.PeersJSON())
	if len(r.Warnings) > 0 {
		p.section("Before you recover")
		for _, warning := range r.Warnings {
			p.say("- ", warning)
		}
	}
	p.section("Steps of a recovery")
	for i, step := range r.Steps {
		p.say(fmt.Sprintf("%d. ", i+1), step.Text)
	}
	return p.String()
}

// cleanText returns a text from outside so that it fits into a sentence.
func cleanText(text string) string { return human.Clip(human.Clean(text), 200) }

func names(servers ServerGroup) []string {
	all := make([]string, len(servers))
	for i, s := range servers {
		all[i] = s.Name
	}
	return all
}

// list returns "n1, n2 and n3".
func list(servers ServerGroup) string { return human.JoinAnd(names(servers)) }

// listWithOr returns "n1, n2 or n3".
func listWithOr(servers ServerGroup) string { return human.JoinOr(names(servers)) }

func verb(subject ServerGroup, one, several string) string {
	return human.Pick(len(subject), one, several)
}

func pick(r catalog.Range, one, several string) string {
	if r.First == r.Last {
		return one
	}
	return several
}

func them(r catalog.Range) string { return pick(r, "it", "them") }

// String returns the type in a word.
func (t Type) String() string {
	if words := [...]string{"command", "no-op", "add peer", "remove peer", "barrier", "configuration"}; int(t) < len(words) {
		return words[t]
	}
	return fmt.Sprintf("type %d", uint8(t))
}

// cleanSentences makes sentences that quote outside texts safe to print.
func cleanSentences(text string) string {
	return strings.TrimSuffix(human.Clip(human.Clean(text), 1000), ".") + "."
}
