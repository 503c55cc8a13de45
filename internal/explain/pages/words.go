package pages

import (
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"raftscope/internal/base/bounds"
	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Section is a result in words, for the screen and for print pages. Only a transaction has rows.
type Section struct {
	Title   string // "in raft.db"
	Summary string // "For these 11 B, bbolt writes 12 KiB and syncs twice."
	File    string // "The file stays at 32 KiB."
	Source  string // "transaction 10, repeated on a scratch file"
	Brief   string // in place of these three: "writes 12 KiB (repeated from events)"
	Rows    []SyscallRow
	Notes   []string // sentences

	IsPending bool // the operation is in flight
}

// CutHeading is the heading of SyscallRow.Leaves.
const CutHeading = "a power cut here leaves"

const fileTitle = "in raft.db"

// SectionOf words the result for an operation. merged gives all leaves one row, and all branches another.
func SectionOf(v replay.View, op replay.MachineView, r Result, merged bool) Section {
	node := human.Clean(op.Node())
	switch {
	case r.Obstacle != 0:
		return Section{Title: "no pages", Summary: obstacleSentence(r, node)}
	case r.Transaction == nil:
		return Section{Title: fileTitle, Summary: fmt.Sprintf("Repeating %s's store calls on a scratch file: %d%%", node, r.Percent)}
	}

	t := r.Transaction
	w := resultWords{Result: r, isPending: op.Open(), isWall: v.Timeline().WallClock()}
	s := Section{Title: fileTitle, Rows: w.rows(merged), Notes: w.notes(op), IsPending: w.isPending}
	s.Source = fmt.Sprintf("transaction %d, repeated on a scratch file", t.ID)
	s.File = "The file stays at " + human.Bytes(t.SizeAfter) + "."
	if t.Grows() {
		s.File = "The file grows to " + human.Bytes(t.SizeAfter) + "."
	}

	bytes := human.Bytes(t.Bytes())
	syncs, willSync := " and syncs "+human.Times(t.Syncs()), " and sync "+human.Times(t.Syncs())
	if r.Durable != nil {
		syncs = " and does not sync"
		willSync = " and not sync"
		s.Notes = append([]string{cacheNotes[facts.DurabilityOf(v, op)], mildestCase}, s.Notes...)
	}
	if r.Durable != nil && t.Grows() {
		s.Notes = slices.Insert(s.Notes, 1, noGrowSync)
	}
	if w.isPending {
		s.Summary = fmt.Sprintf("Not done yet: bbolt will write %s%s.", bytes, willSync)
		s.Brief = "not done yet (repeated from events)"
	} else {
		s.Summary = fmt.Sprintf("%s, bbolt writes %s%s.", w.purpose(), bytes, syncs)
		s.Brief = "writes " + bytes + " (repeated from events)"
	}
	return s
}

// resultWords is a result with a transaction, and what else decides its words.
type resultWords struct {
	Result
	isPending bool
	isWall    bool
}

func (w resultWords) purpose() string {
	switch c := w.Call; {
	case c.Method == DeleteRange:
		return "For this removal"
	case c.Bytes == 0:
		return "Even without data"
	default:
		return "For these " + human.Bytes(c.Bytes)
	}
}

const mildestCase = "Here, a power cut takes the whole cache. A real one can also damage the file."

const noGrowSync = "This assumes NoGrowSync too. With only NoSync, bbolt syncs when the file grows."

// cacheNotes say what has become of a transaction without syncs.
var cacheNotes = map[facts.Durability]string{
	facts.ForCache:  "This will only be in the cache, until the disk flushes.",
	facts.InCache:   "This is only in the cache, until the disk flushes.",
	facts.Forgotten: "A power cut has taken this back.",
	facts.Flushed:   "The disk has flushed since, so this is durable now.",
}

// notes returns what the rows do not say, the most important first.
func (w resultWords) notes(op replay.MachineView) (notes []string) {
	t := w.Transaction
	switch {
	case w.isPending && w.Ahead > 0:
		notes = append(notes, "This assumes that "+human.Count(w.Ahead, "other operation")+" will succeed first.")
	case op.Abandoned():
		notes = append(notes, "This reached the file before the node went down.")
	case op.Failed():
		notes = append(notes, "The fault came after these steps: they are done, although raft got an error.")
	}

	switch w.Call.Key { // raft.go, persistVote
	case catalog.KeyLastVoteTerm:
		notes = append(notes, "This is half of a vote. The candidate follows in another transaction.")
	case catalog.KeyLastVoteCand:
		notes = append(notes, "This completes a vote. Its term came in an earlier transaction.")
	}

	if list, _ := t.Page(FreeList); list.Span > 1 {
		notes = append(notes,
			fmt.Sprintf("%d%% of the bytes are the free list. Each transaction writes all of it.", 100*list.Bytes()/t.Bytes()),
			fmt.Sprintf("raft.db takes %s, with %s of free pages.", human.Bytes(t.SizeAfter), human.Bytes(int64(list.Count)*bounds.PageSize)))
		if !w.isWall {
			notes = append(notes, "The simulated time does not count these bytes.")
		}
	}

	if w.isWall {
		notes = append(notes, "In real time, readers delay the reuse of pages, so the file can differ.")
	}
	return notes
}

func obstacleSentence(r Result, node string) string {
	switch r.Obstacle {
	case Dqlite:
		return "dqlite keeps its log in segment files, not in bbolt."
	case NotSimulated:
		return "A real server records neither its store nor that file's past."
	case Monotonic:
		return "log-store=monotonic stands for raft-wal, which has no pages."
	case AppStore:
		return "The app has its own log store, or is not in this program."
	case NeverReached:
		return "Nothing of this operation reached raft.db."
	case MaybeReached:
		return "No event shows whether it reached raft.db before " + node + " went down."
	case Forged:
		return node + "'s files are forged, and those writes have no events."
	case Recovered:
		return "recover has rewritten " + node + "'s files, partly without events."
	case ModeledSize:
		return "An entry of " + node + " has a modeled size: raft.db never gets its bytes."
	case AppExtensions:
		return "No event has the size of the app's Log.Extensions."
	case TooManyCalls:
		return "This is past the limit of " + human.Thousands(callsMax) + " store calls on one node."
	case TooManyBytes:
		return "This is past the limit of " + human.Bytes(bytesMax) + " of entries on one node."
	case ScratchFailed:
		return human.Clean(fmt.Sprintf("The scratch file in %s failed: %v.", os.TempDir(), fsutil.Reason(r.Err)))
	case ReadFailed:
		return human.Sentence("Cannot read the earlier events: " + human.OneLine(r.Err))
	}
	return "The events do not show all that " + node + " has written before."
}

// String returns the indexes for people: "entries 1–4, 9".
func (all LogIndexes) String() string {
	const shown = 3
	switch len(all) {
	case 0:
		return "no entries"
	case 1:
		return all[0].Entries()
	}
	if len(all) > shown {
		return catalog.Range{First: all[0].First, Last: all[len(all)-1].Last}.Entries() + " with " + human.Count(len(all)-1, "gap")
	}

	ranges := make([]string, len(all))
	for i, r := range all {
		ranges[i] = r.After("")
	}
	return "entries " + strings.Join(ranges, ", ")
}

// Print writes the section as text.
func (s Section) Print(w io.Writer) error {
	table := human.Table{Right: []bool{2: true}}
	table.AddLine(s.Title + ": " + s.Summary)
	if len(s.Rows) > 0 {
		table.AddLine(s.File + " This is " + s.Source + ".")
		table.Add("call", "what", "size", CutHeading)
	}
	for _, r := range s.Rows {
		table.Add(r.Call(), r.What, r.Size, r.Leaves)
	}
	for _, note := range s.Notes {
		table.AddLine(note)
	}
	return table.Print(w)
}
