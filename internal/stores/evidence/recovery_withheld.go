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
	case r.Needless:
		return list(r.Start) + " can elect a leader without a recovery."
	case len(r.Better) > 0:
		return "Another choice loses less than " + list(r.Keep) + "."
	case r.avoidsDisputeAtALoss():
		return "The servers that have more entries than " + list(r.Keep) + " disagree about some."
	case r.Unseen:
		return "The recovery can lose acknowledged writes that are in none of these files."
	}
	return ""
}

// avoidsDisputeAtALoss reports whether the kept servers lose entries, and are only chosen because no majority decides between the others.
func (r *Recovery) avoidsDisputeAtALoss() bool {
	return len(r.worst().Lost) > 0 && slices.ContainsFunc(r.cluster.Ranges, Range.isDisputed)
}

func (r *Recovery) hasNoSafeChoice() bool {
	return r.Risk != "" && len(r.Better) == 0 || r.avoidsDisputeAtALoss()
}

// needsNewFiles reports whether a doubt tells the user to collect files again.
func (r *Recovery) needsNewFiles() bool {
	isCutOff := slices.ContainsFunc(r.Unread, func(u UnusedFile) bool { return u.Partly })
	return isCutOff || slices.ContainsFunc(r.cluster.Servers, (*Server).isOutdated)
}

// Remedy says what to do if the peers.json is withheld, and ends with commands that give one. command returns what the user
// types to keep some servers.
func (r *Recovery) Remedy(command func(keep []string) string) string {
	var commands []string
	for _, keep := range r.options() {
		commands = append(commands, command(names(keep)))
	}
	typeIt := "type: " + commands[0]
	if len(commands) > 1 {
		typeIt = "type one of these: " + strings.Join(commands, " or ")
	}

	switch {
	case r.needsNewFiles():
		return "Collect the files again. To use these anyway, " + typeIt
	case r.Needless:
		return "To recover anyway, " + typeIt
	case len(r.Better) > 0 && r.Keep.spansHistories():
		return "Choose a side, and " + typeIt
	case r.hasNoSafeChoice():
		return "Look for another server, an intact copy or a backup. To take the risk, " + typeIt
	case len(r.Better) > 0:
		return "Instead, " + typeIt
	}
	return "Add the files of the other servers. If they are gone, " + typeIt
}

// options returns the sets of servers that the user can name instead. There is more than one if raftscope cannot rank them.
func (r *Recovery) options() (all []ServerGroup) {
	c := r.cluster
	switch {
	case len(r.Better) > 0 && r.Keep.spansHistories(): // only the user knows whose writes matter
		for _, choice := range r.Better {
			all = append(all, choice.Keep)
		}
	case r.hasNoSafeChoice():
		var logs []RecoveryOutcome
		for _, s := range slices.SortedStableFunc(slices.Values(c.worthKeeping()), newestFirst) {
			logs = c.addOutcome(logs, s)
		}
		for _, o := range logs {
			all = append(all, o.Leaders)
		}
	case len(r.Better) > 0:
		all = []ServerGroup{r.Better[0].Keep}
	default:
		all = []ServerGroup{r.Keep}
	}
	return all
}
