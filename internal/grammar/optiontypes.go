package grammar

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"raftscope/replay/cond/words"
)

// Limits of simulated delays. They are above 0, so that every operation is a visible instant.
const (
	delayMin = time.Microsecond
	delayMax = 10 * time.Second
)

// number returns an option with a number from lo to hi.
func number(name, normal, unit string, lo, hi int, field func(*Cluster) *int, doc string) Option {
	return Option{
		Name: name, Default: normal, Unit: unit, Range: fmt.Sprintf("%d to %d", lo, hi), Doc: doc,
		set: func(c *Cluster, s string) bool {
			n, ok := words.ParseUint(words.Word{Text: s}, uint64(lo), uint64(hi))
			if ok {
				*field(c) = int(n)
			}
			return ok
		},
		get: func(c *Cluster) string { return strconv.Itoa(*field(c)) },
	}
}

// integer returns an option with any unsigned 64-bit number.
func integer(name, normal string, field func(*Cluster) *uint64, doc string) Option {
	return Option{
		Name: name, Default: normal, Unit: "number", Range: "0 to 2^64-1", Doc: doc,
		set: func(c *Cluster, s string) bool {
			n, ok := words.ParseUint(words.Word{Text: s}, 0, math.MaxUint64)
			if ok {
				*field(c) = n
			}
			return ok
		},
		get: func(c *Cluster) string { return strconv.FormatUint(*field(c), 10) },
	}
}

// duration returns an option with a duration of at least lo.
func duration(name, normal string, lo time.Duration, field func(*Cluster) *time.Duration, doc string) Option {
	return Option{
		Name: name, Default: normal, Unit: "duration", Doc: doc,
		Range: FormatDuration(lo) + " to " + FormatDuration(DurationMax),
		set: func(c *Cluster, s string) bool {
			d, ok := parseDuration(s, lo, DurationMax)
			if ok {
				*field(c) = d
			}
			return ok
		},
		get: func(c *Cluster) string { return FormatDuration(*field(c)) },
	}
}

// delay returns an option with a range of durations.
func delay(name, normal string, field func(*Cluster) *Range, doc string) Option {
	return Option{
		Name: name, Default: normal, Unit: "LO..HI, or one duration", Doc: doc,
		Range: FormatDuration(delayMin) + " to " + FormatDuration(delayMax) + ", LO not above HI",
		set: func(c *Cluster, s string) bool {
			r, ok := parseRange(s, delayMin, delayMax)
			if ok {
				*field(c) = r
			}
			return ok
		},
		get: func(c *Cluster) string { return field(c).String() },
	}
}

// optionalDelay is delay for something that takes no time by default.
func optionalDelay(name string, field func(*Cluster) *Range, doc string) Option {
	o := delay(name, noneWord, field, doc)
	set, get := o.set, o.get
	o.Range += ", or " + noneWord
	o.set = func(c *Cluster, s string) bool {
		if s == noneWord {
			*field(c) = Range{}
			return true
		}
		return set(c, s)
	}
	o.get = func(c *Cluster) string {
		if *field(c) == (Range{}) {
			return noneWord
		}
		return get(c)
	}
	return o
}

// parseRange reads LO..HI or one duration. Both ends must be from lo to hi.
func parseRange(s string, lo, hi time.Duration) (Range, bool) {
	low, high, isRange := strings.Cut(s, "..")
	if !isRange {
		high = low
	}
	from, ok := parseDuration(low, lo, hi)
	to, alsoOK := parseDuration(high, from, hi)
	return Range{Lo: from, Hi: to}, ok && alsoOK
}

// toggle returns an option with two possible words.
func toggle(name, normal, yes, no string, field func(*Cluster) *bool, doc string) Option {
	return Option{
		Name: name, Default: normal, Unit: yes + " or " + no, Range: yes + " or " + no, Doc: doc,
		set: func(c *Cluster, s string) bool {
			if s != yes && s != no {
				return false
			}
			*field(c) = s == yes
			return true
		},
		get: func(c *Cluster) string {
			if *field(c) {
				return yes
			}
			return no
		},
	}
}

// nodeNames returns the option with the names of the nodes.
func nodeNames(doc string) Option {
	return Option{
		Name: namesOption, Default: noneWord, Unit: "names", Doc: doc,
		Range: fmt.Sprintf("up to %d names of letters, digits, hyphens, underscores and dots", NodesMax),
		set: func(c *Cluster, s string) bool {
			if s == noneWord {
				c.Names = ""
				return true
			}
			return c.Name(strings.Split(s, ",")) == nil
		},
		get: func(c *Cluster) string { return cmp.Or(c.Names, noneWord) },
	}
}

// level returns an option with a level of raft's log. Case does not matter.
func level(name, normal string, field func(*Cluster) *string, doc string) Option {
	levels := []string{"TRACE", "DEBUG", "INFO", "WARN", "ERROR", "OFF"}
	return Option{
		Name: name, Default: normal, Unit: "level", Range: strings.Join(levels, ", "), Doc: doc,
		set: func(c *Cluster, s string) bool {
			for _, l := range levels {
				if strings.EqualFold(l, s) {
					*field(c) = l
					return true
				}
			}
			return false
		},
		get: func(c *Cluster) string { return *field(c) },
	}
}
