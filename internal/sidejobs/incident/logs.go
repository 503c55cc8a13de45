package incident

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/incident/serverlog"
	"raftscope/internal/stores/archive"
	"raftscope/internal/stores/evidence"
	"raftscope/internal/stores/magic"
	"raftscope/replay/load"
)

// IsLog reports whether a regular file has lines of raft near its beginning.
func IsLog(path string) bool {
	data, err := fsutil.ReadHead(path, serverlog.RecognizeSize)
	return err == nil && serverlog.Recognize(data)
}

// logsAmong returns the texts that may be server logs. A healthy raft is silent for days, so a
// file is also read to its end if the user has asked for it, or if it is called a log.
func logsAmong(files *evidence.Files, copies *archive.Copies, texts, asked []string, names Names) (logs []serverlog.Input) {
	for _, path := range texts {
		from := copies.Real(path)
		switch begin, _, _ := archive.Head(from, magic.Size); {
		case magic.IsOutput(begin):
			files.LeaveOut(path, magic.Output)
		case load.IsTrace(from):
			files.LeaveOut(path, "a trace of dqlite, which only opens on its own")
		case slices.Contains(asked, path) || strings.Contains(filepath.Base(path), "log") || IsLog(from):
			logs = append(logs, serverlog.Input{Path: path, From: from, Name: names.of(path)})
		case !inDataFolder(path, files.Stores): // nobody wonders about the other files of a program
			files.LeaveOut(path, serverlog.PlainText)
		}
	}
	return logs
}

// inDataFolder reports whether a file is in the data folder of one server, as Consul, Nomad and Vault lay it out.
func inDataFolder(path string, stores []*evidence.Store) bool {
	return slices.ContainsFunc(stores, func(s *evidence.Store) bool {
		folder := filepath.Dir(s.Path)
		return filepath.Base(folder) == "raft" && within(path, filepath.Dir(folder))
	})
}

// readLogs reads the logs with the names of a cluster, which may be nil. It returns nil if they have no lines of raft.
func readLogs(ctx context.Context, files *evidence.Files, logs []serverlog.Input, c *evidence.Cluster, opt serverlog.Options) (*serverlog.Story, error) {
	if len(logs) == 0 {
		return nil, nil
	}
	if c != nil {
		opt.Stored = storedIn(c)
		for _, s := range c.Servers {
			known := serverlog.KnownServer{Name: s.Name}
			if !s.Assumed {
				known.ID, known.Address = s.ID, s.Address
			}
			opt.Known = append(opt.Known, known)
		}
	}
	story, err := serverlog.Read(ctx, logs, opt)
	if unread, ok := errors.AsType[*serverlog.NoLinesError](err); ok {
		for _, f := range unread.Files {
			files.Unused = append(files.Unused, evidence.UnusedFile{Path: f.Path, What: f.What(), Skipped: f.Unread != nil})
		}
		return nil, nil
	}
	return story, err
}

// identities returns who is who in a story, which may be nil.
func identities(story *serverlog.Story) (all []evidence.Identity) {
	if story != nil {
		for _, s := range story.Servers {
			k := evidence.Identity{Name: s.Name, ID: s.ID, Address: s.Address, OwnAddress: s.OwnAddress, LostData: s.LostData}
			if !story.NoYear { // otherwise its times cannot be compared with those of entries
				k.LastLine = s.Last
			}
			k.Death = deathOfFiles(s.Death, story.NoYear)
			k.Reached = reachedBy(s.Name, story)
			all = append(all, k)
		}
	}
	return all
}

// reachedBy returns how far a server got, according to its own lines.
func reachedBy(server string, story *serverlog.Story) (r evidence.LoggedProgress) {
	for _, e := range story.Events {
		switch {
		case e.Server != server:
			continue
		case e.Kind == serverlog.Won:
			r.Term = e.Term
		case e.Kind == serverlog.SnapshotTaken:
			r.Snapshot = e.Index
		default:
			continue
		}
		if !story.NoYear {
			r.At = e.At
		}
	}
	return r
}

// deathOfFiles returns nil unless a server has died of its files.
func deathOfFiles(d *serverlog.Death, noYear bool) *evidence.Death {
	if d == nil || d.Cause != serverlog.DamagedFiles {
		return nil
	}

	death := &evidence.Death{File: d.Line.File, Line: d.Line.Number, Error: d.Err}
	if !noYear {
		death.At = d.At
	}
	return death
}

// sameInLogs has the topics of the files that the logs can show too.
var sameInLogs = map[evidence.Topic]serverlog.Topic{
	evidence.Cloned: serverlog.TopicSameID, evidence.Moved: serverlog.TopicMoved, evidence.Wiped: serverlog.TopicLostData,
	evidence.Unread: serverlog.TopicUnread,
}

// addProblems tells the story what is wrong with the files, unless the logs say it already.
func addProblems(story *serverlog.Story, c *evidence.Cluster) {
	if story == nil || c == nil {
		return
	}

	for _, f := range c.Findings {
		isTold := slices.ContainsFunc(story.Findings, func(told serverlog.Finding) bool {
			return told.Topic == sameInLogs[f.Topic] && told.Severity == serverlog.Problem
		})
		if f.IsProblem() && !isTold {
			isCause := f.Topic <= evidence.Wiped || f.Topic == evidence.Damaged || f.Topic == evidence.Addresses
			story.StoreProblems = append(story.StoreProblems, serverlog.StoreProblem{Text: human.Clean(f.Text), IsCause: isCause})
		}
	}
}
