package save

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"slices"

	"raftscope/recorder/strip"
	"raftscope/recorder/strip/clip"
	"raftscope/replay/notes"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Branches have other numbers in other files, and equal commands need not give equal events. So only the events can tell whether a
// file has a branch: some branch of the file must begin with them. This file compares their digests.

// Has returns the number of the last event that the file has of each branch in a cockpit, or 0. A file only has the beginning
// of a branch if one of its own branches ends there. payload is that of their events, as in a header. It must be
// empty or that of the file.
func (f *File) Has(ctx context.Context, wanted []Branch, payload string) ([]uint64, error) {
	ours, err := f.branches(ctx)
	if err != nil {
		return nil, err
	}
	return common(ctx, branchSet{wanted, payload}, branchSet{ours, f.Header.Payload}, true)
}

// CutsMoreThan reports whether the file keeps less of the users' keys and values than another one.
func (f *File) CutsMoreThan(other *File) bool {
	return cutsMore(f.Header.Payload, other.Header.Payload)
}

// cutsMore compares the payloads of two headers.
func cutsMore(payload, than string) bool {
	return payload != "" && (than == "" || limitOf(payload) < limitOf(than))
}

// Lacks returns what would be gone if the file replaced another one. It only compares the payload that both keep: see CutsMoreThan.
func (f *File) Lacks(ctx context.Context, old *File) (Inventory, error) {
	branches, err := f.lackedBranches(ctx, old)
	if err != nil {
		return Inventory{}, err
	}

	gone := Inventory{
		Notes:      old.Investigation.Notes().Without(f.Investigation.Notes()...),
		Conditions: without(old.Investigation.Conditions(), f.Investigation.Conditions()),
		Unreadable: old.Unreadable != nil,
	}
	if was := old.Investigation.Scenario; was.Text != f.Investigation.Scenario.Text {
		gone.Scenario = was.Name
		gone.Notes = gone.Notes.Own()
	}
	if len(old.Investigation.Branches) > 1 {
		gone.Branches = branches
	} else {
		gone.Run = len(branches) > 0
	}
	return gone, nil
}

// lackedBranches returns the numbers of the branches of another file that have events that f lacks.
func (f *File) lackedBranches(ctx context.Context, old *File) (lacked []int, err error) {
	wanted, err := old.branches(ctx)
	if err != nil {
		return nil, err
	}
	holders, err := f.branches(ctx)
	if err != nil {
		return nil, err
	}

	if f.hasFramesOf(old) { // so storing a note in a long recording decodes none of it
		wanted = wanted[1:]
	}

	has, err := common(ctx, branchSet{wanted, old.Header.Payload}, branchSet{holders, f.Header.Payload}, false)
	if err != nil {
		return nil, err
	}
	for i, b := range wanted {
		isCarried := !b.HasEvents() && slices.ContainsFunc(holders, b.hasSameJournal)
		if has[i] < b.End.Seq && !isCarried {
			lacked = append(lacked, b.Number)
		}
	}

	slices.Sort(lacked)
	return lacked, nil
}

func (b Branch) hasSameJournal(other Branch) bool {
	return b.End == other.End && bytes.Equal(b.Journal, other.Journal)
}

// hasFramesOf reports whether two files store the recorded branch in the same frames.
func (f *File) hasFramesOf(other *File) bool {
	ours, intact := f.held.Fingerprint(false)
	theirs, _ := other.held.Fingerprint(false)
	return intact && ours == theirs
}

// DemotesRunOf reports whether another build has recorded the other file, and f would keep that run only as one of its other
// branches. Those have no header, which alone says which build repeats them.
func (f *File) DemotesRunOf(ctx context.Context, old *File) (bool, error) {
	if maps.Equal(f.Header.Versions, old.Header.Versions) || len(f.Investigation.Branches) < 2 {
		return false, nil
	}

	wanted, err := old.branches(ctx)
	if err != nil {
		return false, err
	}
	holders, err := f.branches(ctx)
	if err != nil {
		return false, err
	}

	has, err := common(ctx, branchSet{wanted[:1], old.Header.Payload}, branchSet{holders[:1], f.Header.Payload}, false)
	return err == nil && has[0] < wanted[0].End.Seq, err
}

// endNote is the command that releases up to 2.0.0 added to a recording with a violation after its last event.
const endNote = "note the run ends here"

// branches returns the branches of the file with their events, the recorded one first. It is the only one without an investigation.
func (f *File) branches(ctx context.Context) ([]Branch, error) {
	if err := f.ReadBranches(); err != nil {
		return nil, err
	}

	v := f.Investigation
	main := Branch{Number: max(1, v.Recorded), End: notes.Moment{Seq: f.last}, stored: &storedBranch{file: f}}
	others := slices.DeleteFunc(slices.Clone(v.Branches), func(b Branch) bool { return b.Number == v.Recorded })

	// A run that continues has neither the two events of endNote, nor a kill.
	const ending = 2
	err := f.events(ctx, eventRange{max(f.last, ending) - ending, f.last}, func(last []sm.Event) error {
		if e := last[0]; e.Type == sm.Command && e.Text == endNote && e.Seq+1 == f.last {
			main.written = f.last
			main.End.Seq -= ending
		}
		if e := last[len(last)-1]; catalog.IsKill(e) {
			main.written = f.last
			main.End.Seq--
		}
		return nil
	})
	return append([]Branch{main}, others...), err
}

// branchSet is the branches of a file or a cockpit.
type branchSet struct {
	branches []Branch
	payload  string // as in a header
}

// common returns how far some holder has each of the wanted branches. trustsJournals says that the commands of a holder give their
// events again, because the wanted branches have come from them.
func common(ctx context.Context, wanted, holders branchSet, trustsJournals bool) ([]uint64, error) {
	// Whichever of two branches is shorter, they are compared where that one ends.
	var ends []uint64
	for _, w := range wanted.branches {
		for _, h := range holders.branches {
			ends = append(ends, min(w.End.Seq, h.last()))
		}
	}
	slices.Sort(ends)
	ends = slices.Compact(ends)

	payload := wanted.payload
	if cutsMore(holders.payload, payload) {
		payload = holders.payload
	}
	ofWanted, err := wanted.digests(ctx, ends, payload, holders)
	if err != nil {
		return nil, err
	}
	ofHolders, err := holders.digests(ctx, ends, payload, wanted)
	if err != nil {
		return nil, err
	}

	has := make([]uint64, len(wanted.branches))
	for i, w := range wanted.branches {
		for k, h := range holders.branches {
			end := min(w.End.Seq, h.last())
			ours, known := ofWanted[i][end]
			theirs, held := ofHolders[k][end]
			if known && held && ours == theirs && (h.HasEvents() || trustsJournals) {
				has[i] = max(has[i], end)
			}
		}
	}
	return has, nil
}

// last returns the number of the last event that is stored for a branch.
func (b Branch) last() uint64 { return max(b.End.Seq, b.written) }

// digests returns those of each branch up to some events, as far as it has these. ends are their numbers, in order. The digests
// only cover what a file with a payload keeps. They are for a comparison with some others.
func (s branchSet) digests(ctx context.Context, ends []uint64, payload string, others branchSet) (all []map[uint64]sm.Digest, err error) {
	for _, b := range s.branches {
		d := branchDigester{ends: ends, found: map[uint64]sm.Digest{}, stripped: payload != ""}
		if s.payload != payload {
			d.stripper = strip.New(limitOf(payload))
		}
		if err := d.read(ctx, b, others); err != nil {
			return nil, err
		}
		all = append(all, d.found)
	}
	return all, nil
}

// limitOf returns how many bytes of a text stay with the payload of a header.
func limitOf(payload string) (limit clip.Limit) {
	fmt.Sscanf(payload, "prefix=%d", &limit) // "off" leaves 0
	return limit
}

// branchDigester notes the digest of a branch at some of its events.
type branchDigester struct {
	ends     []uint64 // that are still ahead
	found    map[uint64]sm.Digest
	stripped bool            // the events are compared without a part of their payload
	stripper *strip.Stripper // nil if they lack that part already

	sum sm.Digest
}

func (d *branchDigester) read(ctx context.Context, b Branch, others branchSet) error {
	switch {
	case len(d.ends) == 0:
		return nil
	case !b.HasEvents():
		d.readJournal(b.Journal)
		return nil
	}

	// The cockpit has written the journal of a disk run from its events. So it has the only digest that longer branches need.
	isShorter := func(other Branch) bool { return other.last() < b.End.Seq }
	if b.DiskRun != nil && !slices.ContainsFunc(others.branches, isShorter) {
		d.readJournal(b.Journal)
		if _, ok := d.found[b.End.Seq]; ok {
			return nil
		}
	}

	err := b.events(ctx, eventRange{last: min(b.last(), d.ends[len(d.ends)-1])}, func(events []sm.Event) error {
		if d.stripper != nil {
			events = d.stripper.Strip(events)
		}
		d.add(events)
		return nil
	})
	if d.stripper != nil {
		d.add(d.stripper.Rest())
	}
	return err
}

// readJournal takes the digest from the first line of a journal, which is that of all events with their whole payload.
func (d *branchDigester) readJournal(journal []byte) {
	var events uint64
	var digest int64
	if _, err := fmt.Fscanf(bytes.NewReader(journal), "%d %d", &events, &digest); err == nil && !d.stripped {
		d.found[events] = sm.Digest(digest)
	}
}

func (d *branchDigester) add(events []sm.Event) {
	for _, e := range events {
		if d.stripped {
			e = strip.WithoutKeyed(e)
		}
		d.sum.Add(&e)

		for len(d.ends) > 0 && d.ends[0] <= e.Seq {
			if d.ends[0] == e.Seq {
				d.found[e.Seq] = d.sum
			}
			d.ends = d.ends[1:]
		}
	}
}
