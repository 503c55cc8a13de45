package grammar

import (
	"fmt"
	"strings"

	"raftscope/internal/base/quantity"
	"raftscope/replay/cond/words"
)

// Limits of modeled sizes and rates. bbolt takes no larger value than entryMax.
const (
	entryMax    quantity.Size = 2e9
	snapshotMax quantity.Size = 10e12
	rateMin     quantity.Rate = 1e3
	rateMax     quantity.Rate = 1e12
)

const (
	sizePrefix = "size="
	leastSize  = "1B"
	realWord   = "real" // the default of a size
)

var (
	entrySizes = fmt.Sprintf("%s to %s, like 40KB or 1.5MiB", leastSize, entryMax)
	rates      = fmt.Sprintf("%s to %s, like 100Mbit or 200MB/s, or %s", rateMin, rateMax, noneWord)
)

// isQuantity reports whether the allowed values of an option are sizes or rates. Their units have many spellings.
func isQuantity(values string) bool { return values == rates || strings.HasPrefix(values, leastSize) }

func parseSize(text string, most quantity.Size) (quantity.Size, bool) {
	s, ok := quantity.ParseSize(text)
	return s, ok && s > 0 && s <= most
}

// setSize sets a size, or zero for the real one. It changes nothing if the text is wrong.
func setSize(size *quantity.Size, text string, most quantity.Size) bool {
	s, ok := parseSize(text, most)
	if ok = ok || text == realWord; ok {
		*size = s
	}
	return ok
}

func sizeText(s quantity.Size) string {
	if s == 0 {
		return realWord
	}
	return s.String()
}

// setRate is setSize for a rate, which is zero without a limit.
func setRate(rate *quantity.Rate, text string) bool {
	r, ok := quantity.ParseRate(text)
	if ok = ok && r >= rateMin && r <= rateMax || text == noneWord; ok {
		*rate = r
	}
	return ok
}

func rateText(r quantity.Rate, format func(quantity.Rate) string) string {
	if r == 0 {
		return noneWord
	}
	return format(r)
}

// rate returns an option with a rate.
func rate(name string, field func(*Cluster) *quantity.Rate, format func(quantity.Rate) string, doc string) Option {
	return Option{
		Name: name, Default: noneWord, Unit: "rate", Range: rates, Doc: doc,
		set: func(c *Cluster, s string) bool { return setRate(field(c), s) },
		get: func(c *Cluster) string { return rateText(*field(c), format) },
	}
}

// snapshotSize returns the option with the modeled size of snapshots.
func snapshotSize(doc string) Option {
	return Option{
		Name: "snapshot-size", Default: realWord, Unit: "size", Range: fmt.Sprintf("%s to %s, like 10GB or 1.5GiB, or %s", leastSize, snapshotMax, realWord), Doc: doc,
		set: func(c *Cluster, s string) bool { return setSize(&c.SnapshotSize, s, snapshotMax) },
		get: func(c *Cluster) string { return sizeText(c.SnapshotSize) },
	}
}

// entrySize reads size=SIZE.
func (r *Reader) entrySize(size *quantity.Size) bool {
	if r.Err != nil {
		return false
	}
	v, ok := option{name: sizePrefix}.value(r.Peek())
	if !ok {
		r.Offer(r.Peek(), words.Choice{Text: sizePrefix, Doc: "how many bytes its entry counts for, like 15MB"})
		r.Also(sizePrefix + "SIZE")
		return false
	}
	r.Take()
	r.OfferFree(v, words.AnyText)
	if *size, ok = parseSize(v.Text, entryMax); !ok {
		r.Fail(v, "a size from "+entrySizes)
	}
	return r.Err == nil
}

// Remark returns what a user should know about a command that is valid, but probably means something else. Mostly that is "".
func Remark(c Command) string {
	w, ok := Plain(c).(Write)
	if !ok || len(w.Args) == 0 || w.Size != 0 {
		return ""
	}
	value := w.Args[len(w.Args)-1]
	text, isOption := strings.CutPrefix(value, sizePrefix)
	if w.Size, ok = parseSize(text, entryMax); !isOption || !ok {
		return "" // earlier releases took it as a value, so it cannot be refused
	}
	w.Args = append(w.Args[:len(w.Args)-1:len(w.Args)-1], "x")
	return fmt.Sprintf("%s was taken as the value. To give a size, type: %s", value, w)
}

// Bandwidth limits the links from Left to Right. Unless OneWay is set, it also limits the other direction.
type Bandwidth struct {
	Pos
	Left, Right []string
	OneWay      bool
	Rate        quantity.Rate // 0: no limit
}

// Links returns the cut of the same links.
func (c Bandwidth) Links() Cut { return Cut{Left: c.Left, Right: c.Right, OneWay: c.OneWay} }

// String returns the command as text.
func (c Bandwidth) String() string {
	return "bandwidth " + sides(c.Left, c.Right, c.OneWay) + " " + rateText(c.Rate, quantity.Rate.String)
}

// bandwidth reads what cut reads, and a rate.
func (r *Reader) bandwidth() Command {
	c := Bandwidth{Pos: r.At}
	// Where the nodes are not known, as in a recording, a rate is a valid name too.
	c.Left, c.Right, c.OneWay = r.sides(func() bool { return !r.script.scope.HasNode(r.Peek()) || setRate(&c.Rate, r.Peek().Text) })
	w := r.Take()
	r.Offer(w, words.Choice{Text: "10Mbit", Doc: "a thin link"}, words.Choice{Text: noneWord, Doc: "no limit"})
	r.OfferFree(w, words.AnyText)
	if !setRate(&c.Rate, w.Text) {
		r.Fail(w, "a rate from "+rates)
	}
	return c
}
