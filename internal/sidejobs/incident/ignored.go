package incident

import (
	"slices"

	"raftscope/internal/sidejobs/incident/serverlog"
	"raftscope/internal/stores/evidence"
	"raftscope/internal/stores/store"
)

// usedPaths returns the files that have told something. story may be nil.
func usedPaths(found store.Found, files evidence.Files, story *serverlog.Story) []string {
	used := slices.Clone(found.Stores)
	for _, other := range found.Others {
		if other.Role == store.Part {
			used = append(used, other.Path)
		}
	}
	for _, p := range files.Peers {
		used = append(used, p.Path)
	}
	if story != nil {
		for _, f := range story.Files {
			if f.Used() {
				used = append(used, f.Path)
			}
		}
	}
	return used
}

// markIgnored marks what is in the arguments that have told nothing. The user expects them to count.
func markIgnored(files *evidence.Files, arguments, used []string, story *serverlog.Story) {
	ignored := slices.DeleteFunc(arguments, func(argument string) bool {
		return slices.ContainsFunc(used, func(path string) bool { return within(path, argument) })
	})
	for i, u := range files.Unused {
		files.Unused[i].Matters = u.Matters || withinAny(u.Path, ignored)
	}
	if story != nil {
		for _, f := range story.Files {
			if f.Unread == nil && withinAny(f.Path, ignored) { // the others are among the FlawedLogs
				files.Unused = append(files.Unused, evidence.UnusedFile{Path: f.Path, What: f.What(), Matters: true})
			}
		}
	}
}
