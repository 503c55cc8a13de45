package evidence

import (
	"slices"
	"strings"
)

// Withheld says in sentences why the peers.json must not leave the report, as a file or in the clipboard. That is so if raftscope has chosen
// the servers itself, and advises against its own choice. Otherwise it returns "". Remedy says what to do then.
func (r *Recovery) Withheld() string {
	switch {
	case !r.isDefault:
		return ""
	case r.needsNewFiles():
		return "The files are incomplete or out of date."
	case r.Risk != "":
		return "It is not safe to keep " + list(r.Keep) + ". " + strings.TrimPrefix(r.Risk, against)
	case len(r.Better) > 0:
		return "Another choice loses less than " + list(r.Keep) + "."
	}
	return ""
}

// needsNewFiles reports whether a doubt tells the user to collect files again.
func (r *Recovery) needsNewFiles() bool {
	isCutOff := slices.ContainsFunc(r.Unread, func(u Unused) bool { return u.Partly })
	return isCutOff || slices.ContainsFunc(r.cluster.Servers, (*Server).isOutdated)
}

// Remedy says what to do if the peers.json is withheld. command returns what the user types to keep some servers.
func (r *Recovery) Remedy(command func(keep []string) string) string {
	switch {
	case r.needsNewFiles():
		return "Collect the files again. To use these anyway, name the servers: " + command([]string{"SERVER..."})
	case len(r.Better) == 0:
		return "Look for another server, an intact copy or a backup. To take the risk, name the servers: " + command([]string{"SERVER..."})
	}

	var commands []string
	for _, choice := range r.Better {
		commands = append(commands, command(names(choice.Keep)))
	}
	if r.Keep.spansHistories() { // only the user knows whose writes matter
		return "Choose a side, and type one of these: " + strings.Join(commands, " or ")
	}
	return "Instead, type: " + commands[0]
}
