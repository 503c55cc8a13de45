// Package incident opens everything that an operator has collected from a cluster: data folders,
// single files and server logs.
//
// It finds out what each file is, and gives each server one name in all of them. It only reads. Its subpackages do the rest:
//
//	archive, magic            unpack archives and pipes, and recognize file formats
//	store, boltfile, walfile  read a data directory without changing it, even if it is damaged
//	evidence                  compares the raft logs, works out who can win an election, and predicts what a recovery keeps
//	serverlog/envelope        extracts raft's messages from the formats of loggers and collectors
//	serverlog                 merges the server logs, and produces the chronology and the findings
//	serverlog/overview        holds the headline, the causes and the chronology as values, for the report and the cockpit
//	serverlog/derive          turns the server logs into a run
package incident

import (
	"cmp"
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/incident/serverlog"
	"raftscope/internal/stores/archive"
	"raftscope/internal/stores/evidence"
	"raftscope/internal/stores/store"
)

// Incident is what the files of a cluster say. It has a Cluster, a Story, or both.
type Incident struct {
	Cluster *evidence.Cluster     `json:"files,omitempty"` // nil without data folders
	Story   *serverlog.Story      `json:"logs,omitempty"`  // nil without server logs
	Unused  []evidence.UnusedFile `json:"unused,omitempty"`
	Unread  []evidence.UnusedFile `json:"unread,omitempty"` // the files that could not be read in full
}

// NothingError says that the paths have neither a server's data nor its log.
type NothingError struct {
	Found    string // what they have instead
	Expected string // what the caller accepts, if that is less than raftscope can open
}

func (e *NothingError) Error() string {
	return e.Found + ": expected " + cmp.Or(e.Expected, "a raft.db, a data directory, a server's log, a recording or a scenario")
}

// Open reads files and folders, and those that are named. A file that cannot be used does not
// stop it if there are others.
func Open(ctx context.Context, paths []string, names Names) (*Incident, error) {
	return OpenPacked(ctx, nil, paths, names, serverlog.Options{})
}

// OpenPacked is Open, but also unpacks archives into copies, and reads the pipes that are there. Close them after the last use of the result.
// opt is for the logs. The servers of the data folders are added to it.
func OpenPacked(ctx context.Context, copies *archive.Copies, paths []string, names Names, opt serverlog.Options) (*Incident, error) {
	paths = slices.Concat(paths, names.outside(paths))
	found, err := Find(ctx, copies, paths...)
	if err := cmp.Or(err, checkNames(copies, names)); err != nil {
		return nil, err
	}
	files := evidence.Files{Names: map[string]string{}}
	readPeers(&files, copies, takePeers(&found))
	files.CleanSnapshots = takeCleanSnapshots(copies, &found)
	addOthers(&files, copies, found)
	var failed error
	for _, path := range found.Stores {
		s, err := readStore(ctx, copies, path)
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		if err != nil {
			failed = err
			files.Unreadable = append(files.Unreadable, evidence.UnusedFile{Path: path, What: reason(path, err)})
			continue
		}
		if s.Format == "" && hasUnusableLog(path, found) { // its snapshots alone would look like a short log
			continue
		}
		if same := unpackedByUser(s, files.Stores); same != nil {
			files.LeaveOut(path, "the same as "+same.Path)
			continue
		}
		files.Stores, files.Names[s.Path] = append(files.Stores, s), names.of(path)
	}
	in := &Incident{}
	if len(files.Stores) > 0 {
		in.Cluster = evidence.New(files)
	}
	if in.Story, err = readLogs(ctx, &files, logsAmong(&files, copies, found.Texts, paths, names), in.Cluster, opt); err != nil {
		return nil, err
	}
	files.FlawedLogs = flawedLogs(in.Story)
	unused := slices.Concat(files.Unreadable, files.BadPeers, files.Unused, lonePeers(files.Peers))
	switch {
	case in.Cluster != nil:
		markIgnored(&files, slices.Concat(paths, names.paths()), usedPaths(found, files, in.Story), in.Story)
		files.Known = identities(in.Story)
		in.Cluster = evidence.New(files) // again: the logs may have told whose files these are
		in.Unused, in.Unread = in.Cluster.Unused, in.Cluster.Unread
	case in.Story != nil:
		in.Unused, in.Unread = unused, files.Unread()
	case failed != nil:
		return nil, failed
	default:
		return nil, nothing(paths, unused)
	}
	in.noteSkipped(copies, found, files.Unreadable)
	addProblems(in.Story, in.Cluster)
	return in, nil
}

// addOthers lists the files that cannot be opened. A raft.db among them is worth a finding.
func addOthers(files *evidence.Files, copies *archive.Copies, found store.Found) {
	for _, path := range found.Recordings {
		files.LeaveOut(path, "a recording, which opens with raftscope replay")
	}
	for _, other := range found.Others {
		skipped := other.Role == store.MayBeData || mayHoldLog(copies, found, other)
		u := evidence.UnusedFile{Path: other.Path, What: other.What, Skipped: skipped, Partly: other.What == archive.CutOff}
		if isRaftDB(other.Path) {
			files.Unreadable = append(files.Unreadable, u)
		} else {
			files.Unused = append(files.Unused, u)
		}
	}
}

func isRaftDB(path string) bool { return filepath.Base(path) == "raft.db" }

// takePeers removes the files that are meant as a peers.json from found, and returns them. Those with a mistake only have the name.
func takePeers(found *store.Found) []string {
	all := found.Peers
	take := func(path string) bool {
		name := strings.TrimSuffix(strings.ToLower(filepath.Base(path)), ".txt") // Notepad adds that
		is := strings.Contains(name, "peers") && strings.HasSuffix(name, ".json")
		if is {
			all = append(all, path)
		}
		return is
	}
	found.Texts = slices.DeleteFunc(found.Texts, take)
	found.Others = slices.DeleteFunc(found.Others, func(o store.Other) bool { return take(o.Path) })
	return all
}

// takeCleanSnapshots returns the stores that have an evidence.CleanSnapshot, and removes these files from found.
// It looks for them itself, because the user may only have named a raft.db.
func takeCleanSnapshots(copies *archive.Copies, found *store.Found) map[string]bool {
	stores := map[string]bool{}
	for _, path := range found.Stores {
		marker := filepath.Join(filepath.Dir(path), evidence.CleanSnapshot)
		if _, err := os.Lstat(copies.Real(marker)); err != nil {
			continue
		}

		stores[path] = true
		found.Texts = slices.DeleteFunc(found.Texts, func(text string) bool { return text == marker })
		found.Others = slices.DeleteFunc(found.Others, func(o store.Other) bool { return o.Path == marker })
	}
	return stores
}

// hasUnusableLog reports whether the raft.db next to a folder of snapshots cannot be opened.
func hasUnusableLog(snapshots string, found store.Found) bool {
	return slices.ContainsFunc(found.Others, func(o store.Other) bool {
		return isRaftDB(o.Path) && filepath.Dir(o.Path) == filepath.Dir(snapshots)
	})
}

// reason returns an error as the end of "PATH is ...".
func reason(path string, err error) string {
	if unusable, ok := errors.AsType[*store.UnusableError](err); ok && filepath.Base(unusable.Path) == filepath.Base(path) {
		return unusable.What.Error()
	}
	return "unreadable: " + strings.TrimPrefix(err.Error(), path+": ")
}

// peersMax is the largest peers.json, in bytes.
const peersMax = 1 << 20

func readPeers(files *evidence.Files, copies *archive.Copies, paths []string) {
	for _, path := range paths {
		data, err := fsutil.ReadRegular(copies.Real(path), peersMax)
		var peers evidence.Peers
		if err == nil {
			peers, err = evidence.ParsePeers(path, data)
		}
		if err != nil {
			files.BadPeers = append(files.BadPeers, evidence.UnusedFile{Path: path, What: reason(path, err)})
		} else {
			files.Peers = append(files.Peers, peers)
		}
	}
}

// lonePeers describes files that can only be checked against data folders.
func lonePeers(peers []evidence.Peers) (all []evidence.UnusedFile) {
	for _, p := range peers {
		what := "a peers.json with " + human.Plural(len(p.Members), "server") + ", which can only be checked against their data directories"
		if p.HasBOM {
			what += " (raft refuses its byte order mark, so save it as UTF-8 without a BOM)"
		}
		all = append(all, evidence.UnusedFile{Path: p.Path, What: what})
	}
	return all
}

// nothing returns the error for paths without anything to open. It says what they are instead.
func nothing(paths []string, unused []evidence.UnusedFile) error {
	const most = 3
	var all []string
	for _, u := range unused[:min(len(unused), most)] {
		all = append(all, u.Path+" is "+u.What)
	}
	if len(unused) > most {
		all = append(all, "there are "+human.Plural(len(unused)-most, "other file"))
	}
	if len(all) == 0 {
		return &NothingError{Found: "there are no files in " + human.JoinAnd(paths)}
	}
	return &NothingError{Found: human.JoinAnd(all)}
}
