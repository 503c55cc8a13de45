package load

import (
	"fmt"
	"strings"

	"raftscope/internal/base/human"
)

// reasonsMax is how many damaged places of a file Reasons describes.
const reasonsMax = 10

// Damage describes what is missing from a recording.
type Damage struct {
	// Cut: the file ends inside a frame. Nobody knows how many events are missing after it.
	Cut bool

	places  int      // number of damaged places in the file
	tail    bool     // they include the end of the file
	offset  int64    // of the first place, in bytes
	reasons []string // for the first reasonsMax places

	lost                uint64 // known number of lost events, without those after the cut
	firstLost, lastLost uint64 // their range, or 0 if it is unknown
	last                uint64 // number of the last event before the cut

	leftOut       int    // events that contradict earlier ones
	contradiction string // the first of them
	kindsLost     bool   // so Options.Kinds are used
}

// String says in a few words which events are missing. It returns "" if there is no damage.
func (d Damage) String() string {
	var parts []string
	switch {
	case d.lost > 0 && d.firstLost == 0:
		parts = append(parts, human.Plural(d.lost, "event")+" missing")
	case d.lost == 1:
		parts = append(parts, fmt.Sprintf("event %d missing", d.firstLost))
	case d.lost > 0 && d.lastLost-d.firstLost+1 == d.lost:
		parts = append(parts, fmt.Sprintf("events %d–%d missing", d.firstLost, d.lastLost))
	case d.lost > 0:
		parts = append(parts, fmt.Sprintf("%s missing from event %d on", human.Plural(d.lost, "event"), d.firstLost))
	}
	switch {
	case d.Cut && d.last == 0:
		parts = append(parts, "cut off before event 1")
	case d.Cut:
		parts = append(parts, fmt.Sprintf("cut off after event %d", d.last))
	}
	switch {
	case len(parts) > 0:
		return strings.Join(parts, ", ")
	case d.leftOut > 0:
		return human.Plural(d.leftOut, "event") + " left out"
	case d.places == 1:
		return fmt.Sprintf("damaged at byte %d", d.offset)
	case d.places > 1:
		return fmt.Sprintf("damaged at %d places from byte %d on", d.places, d.offset)
	case d.kindsLost:
		return "kinds missing"
	}
	return ""
}

// Reasons describes the damage in detail, one line for each place. After 10 places, it only says how
// many more there are. The lines have no control characters.
func (d Damage) Reasons() []string {
	var lines []string
	if d.kindsLost {
		lines = append(lines, "the kinds are missing, so those of this version are used")
	}
	lines = append(lines, d.reasons...)
	if more := d.places - len(d.reasons); more > 0 {
		lines = append(lines, fmt.Sprintf("%d more damaged places", more))
	}
	if d.leftOut > 0 {
		lines = append(lines, fmt.Sprintf("%d events contradict earlier ones and are left out: %s", d.leftOut, d.contradiction))
	}
	return lines
}

// checkFile updates the damage of the file if there is more than before.
func (l *Loader) checkFile() {
	d := &l.progress.Damage
	places := l.file.Damaged()
	_, tail := l.file.Tail()
	if tail && l.running && l.follows() && l.progress.Stale == 0 {
		tail = false // the writer may still complete it
		places--
	}
	if places != d.places || tail != d.tail {
		l.describeFile(places, tail)
	}
}

// describeFile describes the damage of the file, with or without its tail.
func (l *Loader) describeFile(places int, withTail bool) {
	d := &l.progress.Damage
	*d = Damage{places: places, tail: withTail, lost: l.file.Lost(),
		leftOut: d.leftOut, contradiction: d.contradiction, kindsLost: d.kindsLost}
	all := l.file.Damage()
	if tail, ok := l.file.Tail(); ok && !withTail {
		all = all[:len(all)-1]
		d.lost -= tail.Lost
	}
	for i, bad := range all {
		if i == 0 {
			d.offset = bad.Offset
		}
		if i < reasonsMax {
			d.reasons = append(d.reasons, human.Clean(bad.Error()))
		}
		switch {
		case bad.Cut:
			d.Cut, d.last = true, l.file.Last()
			d.lost -= bad.Lost
		case bad.Lost > 0 && bad.First > 0:
			if d.firstLost == 0 || bad.First < d.firstLost {
				d.firstLost = bad.First
			}
			d.lastLost = max(d.lastLost, bad.First+bad.Lost-1)
		}
	}
}
