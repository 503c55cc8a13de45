package replay

import "strings"

// isFault reports whether a command injects a fault. Commands that end one do not.
func isFault(line string) bool {
	switch word, _, _ := strings.Cut(line, " "); word {
	case "cut", "hold", "fail", "drop", "delay", "duplicate", "reorder", "corrupt", "freeze", "stop", "crash", "timeouts":
		return true
	case "disk":
		return !strings.HasSuffix(line, " heal")
	}
	return false
}

// Faults returns the positions of the commands that inject a fault, such as cut and freeze. The
// caller must not change the slice.
func (v View) Faults() []uint32 {
	all := v.t.faults.all()
	return all[:before(all, v.n)]
}

// CutCommands returns the positions of the commands cut and heal. Only they change IsCut. The caller must not change the slice.
func (v View) CutCommands() []uint32 {
	all := v.t.cutting.all()
	return all[:before(all, v.n)]
}
