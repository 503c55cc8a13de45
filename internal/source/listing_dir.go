package source

import "path"

// DirOf returns the directory in which another program can read the source of a frame in raft, or "".
func DirOf(f Frame) string {
	b, origin := thisBuild(), path.Dir(f.File)
	for _, dir := range b.places(origin) {
		if t, err := readTree(dir); err == nil && b.matches(t, origin) {
			return dir
		}
	}
	return ""
}
