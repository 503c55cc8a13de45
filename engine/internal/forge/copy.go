package forge

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/engine/app/nodedir"
	"raftscope/internal/base/human"
	"raftscope/internal/stores/evidence"
	"raftscope/internal/stores/store"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// TrackedMax is how many entries of a copied log have machines: the newest ones. See probe.Untracked.
const TrackedMax = 1000

// copy copies the files of a real server, and renames its servers to our nodes.
func (b *Builder) copy(ctx context.Context, f *Files, cmd grammar.Forge) error {
	path := cmd.From
	if !filepath.IsAbs(path) {
		path = filepath.Join(b.base, path)
	}
	from, err := store.Read(ctx, path)
	if err != nil {
		return RefusedError{err}
	}
	c := &serverCopy{files: f, from: from, servers: b.servers.clone()}
	c.server = evidence.New(evidence.Files{Stores: []*evidence.Store{from}}).Servers[0]
	if err := Check(c.server); err != nil {
		return refuse("%s: %w", human.Clean(path), err)
	}
	if err := c.servers.assign(cmd.Servers, c.server.Latest()); err != nil {
		return err
	}
	c.servers.meet(c.configurations())
	if err := c.copyLog(ctx); err != nil {
		return err
	}
	f.Copied, f.Entries, f.Text = true, len(from.Entries), c.logText()
	if err := c.copySnapshot(b.members); err != nil {
		return err
	}
	if err := c.copyTerm(cmd); err != nil {
		return err
	}
	for _, text := range append(c.servers.since(b.servers), from.Problems...) {
		f.Text += "; " + human.Clean(strings.TrimSuffix(text, "."))
	}
	b.servers = c.servers
	return nil
}

// Check returns an error if a node cannot start from a server's files. The error says why.
func Check(s *evidence.Server) error {
	from, snapshot := s.Store, s.Snapshot()
	switch {
	case from.Damaged:
		return human.Advise(errors.New("a part of its log cannot be read"),
			"%s", human.Clean(strings.TrimSuffix(strings.Join(from.Problems, " "), ".")))
	case s.Broken != "":
		return fmt.Errorf("raft cannot start from these files: %s", s.Broken)
	case from.Skipped > 0 && from.Entries[0].Index > snapshot.Index+1 && !s.SnapshotMissing:
		return fmt.Errorf("its log is too long: only the last %d entries can be read, and no snapshot covers the others", len(from.Entries))
	case s.Last.Index > 0 && !s.SnapshotMissing && len(s.Latest().Members) == 0:
		return errors.New("it has no configuration, so raft would not know the members")
	case max(s.Last.Index, snapshot.Index) > grammar.IndexMax || max(from.Term, from.Vote.Term, snapshot.Term) > grammar.TermMax:
		return errors.New("it has an index or a term above 2^62")
	case snapshot.Index > 0 && snapshot.Term == 0:
		return errors.New("its snapshot has no term")
	}
	return checkEntries(from.Entries)
}

// checkEntries refuses a log that raft cannot have written.
func checkEntries(all []evidence.Entry) error {
	var before evidence.Entry
	for _, e := range all {
		if e.Index != before.Index+1 {
			before.Term = 0 // entries from before an installed snapshot can be of a leader that lost, with a higher term
		}
		switch {
		case e.Term == 0 || e.Term < before.Term || e.Term > grammar.TermMax:
			return fmt.Errorf("entry %d has term %d, but the entry before it has term %d", e.Index, e.Term, before.Term)
		case e.Type > evidence.Config:
			return fmt.Errorf("entry %d has the unknown type %d", e.Index, e.Type)
		}
		before = e
	}
	return nil
}

// serverCopy is the copy of one server's files.
type serverCopy struct {
	files   *Files
	from    *evidence.Store
	server  *evidence.Server // from, as raft sees it
	servers *serverNames
}

// configurations returns all configurations in the files, the latest one first.
func (c *serverCopy) configurations() []evidence.Configuration {
	all := append(slices.Clone(c.from.Configurations), c.server.Snapshot().Configuration, c.server.Latest())
	slices.Reverse(all)
	return all
}

// copyTerm copies the term and the vote, and then changes them as the command says. If the files
// have no term, the node gets that of its last entry.
func (c *serverCopy) copyTerm(cmd grammar.Forge) error {
	db, err := c.files.syncs.Open(c.files.Dir)
	if err != nil {
		return err
	}
	defer db.Close()
	err = db.SetUint64(nodedir.KeyTerm, c.from.Term)
	if vote := c.from.Vote; vote != (evidence.Vote{}) {
		candidate := c.servers.candidate(vote.Candidate, c.configurations())
		err = errors.Join(err, db.SetUint64(nodedir.KeyVoteTerm, vote.Term), db.Set(nodedir.KeyVote, []byte(candidate)))
	}
	if err != nil {
		return fmt.Errorf("write the term and the vote of %s: %w", c.files.node, err)
	}
	return c.files.writeTerm(db, cmd, c.from.Term == 0)
}

// logText describes the copied log. The timeline reads the terms from it, to show the log of a node
// that has never started.
func (c *serverCopy) logText() string {
	all := c.from.Entries
	if len(all) == 0 {
		return "no entries"
	}
	tracked := all[max(0, len(all)-TrackedMax):]
	span := catalog.Range{First: tracked[0].Index, Last: tracked[len(tracked)-1].Index}
	text := fmt.Sprintf("%d entries from %d to %d with gaps", len(tracked), span.First, span.Last)
	if span.Last-span.First+1 == uint64(len(tracked)) {
		var terms []uint64
		for _, e := range tracked {
			terms = append(terms, e.Term)
		}
		text = "entries " + span.String() + " of terms " + grammar.TermsText(terms)
	}
	if u := c.files.Untracked; u.Last > 0 {
		text += ", " + catalog.Untracked + u.String()
	}
	return text
}
