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
	"raftscope/internal/stores/magic"
	"raftscope/internal/stores/store"
)

// noteSkipped warns of the files that were not read, and may hold a log. Any unknown file rules out an all-clear.
func (in *Incident) noteSkipped(copies *archive.Copies, found store.Found) {
	isAllClear := in.Story != nil && in.Story.FindsNoFault()
	for _, other := range found.Others {
		if isRaftDB(other.Path) { // it has a finding of its own
			continue
		}
		holdsText := other.Role == store.Flawed || slices.Contains(found.Archives, other.Path)
		if isAllClear && other.Role == store.MayBeData || holdsText || mayBeLog(copies.Real(other.Path)) {
			in.skipped = append(in.skipped, serverlog.Skipped{Path: other.Path, What: other.What, Partly: other.What == archive.CutOff})
		}
	}

	if in.Story != nil {
		in.Story.Lacks(in.skipped...)
	}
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
