package grammar

// Waits reports whether a command only lets time pass.
func Waits(c Command) bool {
	switch Plain(c).(type) {
	case Run, RunUntil, Step, Finish, Advance:
		return true
	}
	return false
}

// Acts reports whether a command changes what the cluster does. Commands that wait, look, note or
// set breakpoints do not.
func Acts(c Command) bool {
	switch Plain(c).(type) {
	case Cluster, Note, Break, Enable, Disable, Delete, Expect, Print:
		return false
	}
	return !Waits(c)
}

// WithoutWait returns a command without its option wait. It returns nil if the command does not have it.
func WithoutWait(c Command) (without Command) {
	waits := false
	switch c := c.(type) {
	case Write:
		waits, c.Wait = c.Wait, false
		without = c
	case Read:
		waits, c.Wait = c.Wait, false
		without = c
	case Change:
		waits, c.Wait = c.Wait, false
		without = c
	case Transfer:
		waits, c.Wait = c.Wait, false
		without = c
	case Elect:
		waits, c.Wait = c.Wait, false
		without = c
	case Restore:
		waits, c.Wait = c.Wait, false
		without = c
	case Snapshot:
		waits, c.Wait = c.Wait, false
		without = c
	}
	if !waits {
		return nil
	}
	return without
}

// FilesRead returns the paths of the files that commands read.
func FilesRead(all []Command) (paths []string) {
	for _, c := range all {
		if forge, ok := Plain(c).(Forge); ok && forge.From != "" {
			paths = append(paths, forge.From)
		}
	}
	return paths
}

// EventText returns a command as a run records it. An abrupt stop and a cluster with compat=on or snapshot-read=off
// have the text that earlier releases gave them, so that their runs repeat exactly.
func EventText(c Command) string {
	switch c := c.(type) {
	case Stop:
		c.Abrupt = false
		return c.String()
	case Cluster:
		c.Compat, c.SendReads = false, true
		return c.String()
	}
	return c.String()
}

// Recorded parses a command as a run has recorded it. It returns nil if this version does not know it.
func Recorded(text string) Command {
	all, err := ParseRecorded(text)
	if err != nil || len(all) != 1 {
		return nil
	}
	return all[0]
}
