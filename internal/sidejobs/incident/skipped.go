package incident

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/sidejobs/incident/serverlog"
	"raftscope/internal/stores/archive"
	"raftscope/internal/stores/evidence"
	"raftscope/internal/stores/magic"
	"raftscope/internal/stores/store"
)

// noteSkipped makes the story warn of the files that were not read, and may hold a log. Any unread file rules out an all-clear.
func (in *Incident) noteSkipped(copies *archive.Copies, found store.Found, unreadable []evidence.UnusedFile) {
	if in.Story == nil {
		return
	}

	var files []evidence.UnusedFile
	for _, other := range found.Others {
		if !isRaftDB(other.Path) && mayHoldLog(copies, found, other) {
			files = append(files, evidence.UnusedFile{Path: other.Path, What: other.What, Partly: other.What == archive.CutOff})
		}
	}
	switch {
	case in.Story.FindsNoFault():
		files = in.Unread
	case in.Cluster == nil: // which would have a finding for each
		files = append(files, unreadable...)
	}

	var skipped []serverlog.SkippedFile
	for _, u := range files {
		skipped = append(skipped, serverlog.SkippedFile{Path: u.Path, What: u.What, Partly: u.Partly})
	}
	in.Story.Lacks(skipped...)
}

// mayHoldLog reports whether a file that was not read can have lines of raft.
func mayHoldLog(copies *archive.Copies, found store.Found, other store.Other) bool {
	return other.Role == store.Flawed || slices.Contains(found.Archives, other.Path) || mayBeLog(copies.Real(other.Path))
}

// flawedLogs returns the files of a story that have unread lines. The story may be nil.
func flawedLogs(story *serverlog.Story) (all []evidence.UnusedFile) {
	if story != nil {
		for _, f := range story.Files {
			if f.Unread != nil {
				all = append(all, evidence.UnusedFile{Path: f.Path, What: f.What()})
			}
		}
	}
	return all
}

// logName matches s1.log.2, syslog and the like. LevelDB calls its data 000003.log, so a name needs a letter.
var logName = regexp.MustCompile(`(?i)[a-z].*[-_.](log|out|err|txt|[ct]sv)\b|^(syslog|messages|journal)\b`)

// mayBeLog reports whether something that is neither text nor a store can hold a server log.
func mayBeLog(path string) bool {
	info, err := os.Stat(path)
	switch {
	case err != nil: // a link that leads nowhere, or a member that was not unpacked
		return true
	case info.IsDir():
		_, err := os.ReadDir(path)
		return err != nil
	case info.Size() == 0:
		return false
	}

	begin, err := fsutil.ReadHead(path, magic.Size)
	switch format, _ := magic.Of(begin); format {
	case magic.Packed, magic.Journal, magic.Zip:
		return true
	case magic.Compressed:
		contents, _, err := archive.Head(path, magic.Size)
		return errors.Is(err, io.ErrUnexpectedEOF) || len(contents) == 0 || logName.MatchString(filepath.Base(path))
	case magic.Unknown:
		return err != nil || logName.MatchString(filepath.Base(path))
	}
	return false
}
