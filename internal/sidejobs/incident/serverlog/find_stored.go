package serverlog

import "fmt"

// beyondLogs reports what the data directories show and the lines do not.
func (c *clusterLines) beyondLogs() {
	o := &c.chronicle.overrides
	if o.term > 0 {
		c.report(Notice, TopicDirectories, c.laterTermSentence(o), "A log or a level is missing, or the directories were copied after the logs.")
	}
	for _, text := range o.memberSentences() {
		c.report(Notice, TopicDirectories, text, "")
	}
}

func (s *Story) laterTermSentence(o *storedOverrides) string {
	const unknown = "The last leader is unknown: the data directories "
	switch {
	case !o.led:
		return fmt.Sprintf(unknown+"have reached term %d, which the logs do not show.", o.term)
	case o.began.IsZero():
		return fmt.Sprintf(unknown+"show that a server won term %d, maybe after the logs end.", o.term)
	case o.afterLogs:
		return fmt.Sprintf(unknown+"show that a server won term %d, after the last line about raft.", o.term)
	}
	return fmt.Sprintf(unknown+"show that a server won term %d at %s.", o.term, s.timeText(o.began))
}

func (o *storedOverrides) memberSentences() (all []string) {
	if o.stillMembers != nil {
		all = append(all, "The configuration in the data directories has "+list(o.stillMembers)+", although a leader proposed a removal.")
	}
	if o.nonMembers != nil {
		all = append(all, "The configuration in the data directories no longer has "+list(o.nonMembers)+".")
	}
	return all
}
