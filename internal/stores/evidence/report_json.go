package evidence

import (
	"encoding/json"
	"time"
)

// The JSON of a cluster and of a recovery is for scripts. It names servers where the types point to them.

type serverJSON struct {
	Name      string         `json:"name"`
	ID        string         `json:"id,omitempty"`
	Address   string         `json:"address,omitempty"`
	Own       string         `json:"own_address,omitempty"`
	Wiped     bool           `json:"wiped,omitempty"`
	Voter     bool           `json:"voter"`
	Path      string         `json:"path"`
	Format    Format         `json:"format,omitempty"`
	Size      int64          `json:"size"`
	Free      int64          `json:"free"`
	Term      uint64         `json:"term"`
	VoteTerm  uint64         `json:"vote_term,omitempty"`
	VotedFor  string         `json:"voted_for,omitempty"`
	LogFirst  uint64         `json:"log_first"`
	LogLast   uint64         `json:"log_last"`
	LogGaps   []spanJSON     `json:"log_gaps,omitempty"`
	LastIndex uint64         `json:"last_index"`
	LastTerm  uint64         `json:"last_term"`
	Committed uint64         `json:"committed"`
	Appended  time.Time      `json:"last_appended,omitzero"`
	Snapshots []snapshotJSON `json:"snapshots,omitempty"`
	Members   []Member       `json:"members,omitempty"`
	Broken    string         `json:"cannot_start,omitempty"`
	CanWin    WinChance      `json:"can_win"`
	Lost      []EntryRun     `json:"lost_if_it_wins,omitempty"`
	Shares    []LogShare     `json:"shares,omitempty"`
}

type spanJSON struct {
	First uint64 `json:"first"`
	Last  uint64 `json:"last"`
}

type snapshotJSON struct {
	Path    string `json:"path"`
	Index   uint64 `json:"index"`
	Term    uint64 `json:"term"`
	Size    int64  `json:"size"`
	Problem string `json:"problem,omitempty"`

	Integrity Integrity `json:"integrity"`
}

type versionJSON struct {
	First    uint64       `json:"first"`
	Last     uint64       `json:"last"`
	Servers  []string     `json:"servers"`
	LastTerm uint64       `json:"last_term,omitempty"`
	Standing CommitStatus `json:"standing"`
}

// MarshalJSON implements json.Marshaler.
func (c *Cluster) MarshalJSON() ([]byte, error) {
	out := struct {
		Findings []Finding     `json:"findings"`
		Servers  []serverJSON  `json:"servers"`
		Absent   []string      `json:"absent,omitempty"`
		Sides    [][]string    `json:"sides,omitempty"`
		Entries  []versionJSON `json:"entries,omitempty"`
		Peers    []Peers       `json:"peers,omitempty"`
	}{Findings: c.Findings, Absent: c.absentNames(), Peers: c.Peers}
	for _, s := range c.Servers {
		out.Servers = append(out.Servers, c.serverJSON(s))
	}
	for _, side := range c.Sides {
		out.Sides = append(out.Sides, side.Names())
	}
	for _, r := range c.Ranges {
		for _, v := range r.Versions {
			out.Entries = append(out.Entries, versionJSON{r.First, r.Last, names(c.sorted(v.Servers)), v.LastTerm, v.Standing})
		}
	}
	return json.Marshal(out)
}

// absentNames returns the members without files, unless nothing says which members those are.
func (c *Cluster) absentNames() []string {
	if c.assumed() != nil {
		return nil
	}
	return names(c.Absent)
}

func (c *Cluster) serverJSON(s *Server) serverJSON {
	store := s.Store
	out := serverJSON{
		Name: s.Name, Voter: s.Voter, Path: store.Path, Format: store.Format, Size: store.Size, Free: store.Free,
		Term: store.Term, VoteTerm: store.Vote.Term, VotedFor: c.NameOf(store.Vote.Candidate),
		LogFirst: s.Span().First, LogLast: s.Span().Last, LastIndex: s.Last.Index, LastTerm: s.Last.Term,
		Committed: s.Committed, Appended: s.LastAppended(), Members: s.Latest().Members, Broken: s.Broken,
		CanWin: s.Election.Chance, Lost: s.Election.Lost, Shares: s.Shares(), Own: s.ownAddress, Wiped: s.wiped,
	}
	spans := s.Spans()
	for i := 1; i < len(spans); i++ {
		out.LogGaps = append(out.LogGaps, spanJSON{spans[i-1].Last + 1, spans[i].First - 1})
	}
	if !s.Assumed {
		out.ID, out.Address = s.ID, s.Address
	}
	for _, snap := range store.Snapshots {
		out.Snapshots = append(out.Snapshots, snapshotJSON{snap.Path, snap.Index, snap.Term, snap.Size, snap.Problem, snap.Integrity()})
	}
	return out
}

// MarshalJSON implements json.Marshaler.
func (s EntryRun) MarshalJSON() ([]byte, error) {
	return json.Marshal(struct {
		versionJSON
		Commands int `json:"commands"`
	}{versionJSON{First: s.First, Last: s.Last, Servers: names(s.Servers), Standing: s.Standing}, s.Commands})
}

// MarshalJSON implements json.Marshaler.
func (r *Recovery) MarshalJSON() ([]byte, error) {
	type outcome struct {
		Leaders    []string   `json:"leaders"`
		LastIndex  uint64     `json:"last_index"`
		LastTerm   uint64     `json:"last_term"`
		Lost       []EntryRun `json:"lost,omitempty"`
		Dropped    []EntryRun `json:"dropped,omitempty"`
		Promoted   []EntryRun `json:"newly_committed,omitempty"`
		Uncompared []EntryRun `json:"not_compared,omitempty"`
	}
	type server struct {
		Name     string    `json:"name"`
		Snapshot Integrity `json:"snapshot,omitempty"`
		Death    *Death    `json:"died_of_files,omitempty"`
	}
	type file struct {
		Server string `json:"server"`
		File   string `json:"file"`
	}
	out := struct {
		Headline string         `json:"headline"`
		Doubts   []string       `json:"doubts,omitempty"`
		Unread   []UnusedFile   `json:"unread,omitempty"`
		Keep     []string       `json:"keep"`
		Outcomes []outcome      `json:"outcomes"`
		Better   [][]string     `json:"better,omitempty"`
		Risk     string         `json:"risk,omitempty"`
		Withheld string         `json:"withheld,omitempty"`
		Start    []string       `json:"start,omitempty"`
		Needless bool           `json:"needless"`
		Absent   []string       `json:"absent,omitempty"`
		Unseen   bool           `json:"absent_majority"`
		Delete   []file         `json:"delete_first,omitempty"`
		Peers    []Member       `json:"peers"`
		Warnings []string       `json:"warnings,omitempty"`
		Servers  []server       `json:"servers"`
		Steps    []RecoveryStep `json:"steps"`
	}{Headline: r.wholeHeadline(), Doubts: r.Doubts, Unread: r.Unread, Keep: names(r.Keep), Needless: r.Needless, Unseen: r.Unseen, Peers: r.Peers,
		Risk: r.Risk, Withheld: r.Withheld(), Start: names(r.Start), Warnings: r.Notices(), Steps: r.Steps, Absent: r.cluster.absentNames()}
	for _, s := range r.cluster.Servers {
		out.Servers = append(out.Servers, server{s.Name, s.integrity(), s.death})
	}
	for _, o := range r.Outcomes {
		out.Outcomes = append(out.Outcomes, outcome{names(o.Leaders), o.Survives.Index, o.Survives.Term, o.Lost, o.Dropped, o.Promoted, o.Uncompared})
	}
	for _, s := range r.skipRestore {
		out.Delete = append(out.Delete, file{s.Name, CleanSnapshot})
	}
	for _, choice := range r.Better {
		out.Better = append(out.Better, names(choice.Keep))
	}
	return json.Marshal(out)
}
