package grammar

import (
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
	realWord   = "real" // the default of a size
)

var (
	entrySizes    = size(entryMax, "40KB", "1.5MiB")
	snapshotSizes = size(snapshotMax, "10GB", "1.5GiB")
	linkRates     = rate(quantity.Rate.String)
)

func size(most quantity.Size, examples ...string) valueSyntax[quantity.Size] {
	parse := func(text string) (quantity.Size, bool) {
		s, ok := quantity.ParseSize(text)
		return s, ok && s > 0 && s <= most
	}
	return valueSyntax[quantity.Size]{quantities("SIZE", "1B", most.String(), examples...), parse, quantity.Size.String}
}

// rate accepts a rate, which is zero without a limit.
func rate(format func(quantity.Rate) string) valueSyntax[quantity.Rate] {
	parse := func(text string) (quantity.Rate, bool) {
		r, ok := quantity.ParseRate(text)
		return r, ok && r >= rateMin && r <= rateMax
	}
	values := quantities("RATE", rateMin.String(), rateMax.String(), "100Mbit", "200MB/s")
	return orZero(noneWord, valueSyntax[quantity.Rate]{values, parse, format})
}

// entrySize reads size=SIZE.
func (r *Reader) entrySize(size *quantity.Size) bool {
	v, ok := r.prefixed(sizePrefix, "SIZE", "how many bytes its entry counts for, like 15MB")
	if !ok {
		return false
	}
	r.OfferFree(v, words.AnyText)
	if *size, ok = entrySizes.parse(v.Text); !ok {
		r.Fail(v, "a size from "+entrySizes.Range)
	}
	return ok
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
	return "bandwidth " + c.Links().sides() + " " + linkRates.format(c.Rate)
}

// bandwidth reads what cut reads, and a rate.
func (r *Reader) bandwidth() Command {
	c := Bandwidth{Pos: r.At}
	// Where the nodes are not known, as in a recording, a rate is a valid name too.
	c.Left, c.Right, c.OneWay = r.sides(func() bool {
		_, isRate := linkRates.parse(r.Peek().Text)
		return isRate || !r.script.scope.HasNode(r.Peek())
	})
	w := r.Take()
	r.suggest(w, "10Mbit", "a thin link")
	r.suggest(w, noneWord, "no limit")
	r.OfferFree(w, words.AnyText)
	var ok bool
	if c.Rate, ok = linkRates.parse(w.Text); !ok {
		r.Fail(w, "a rate from "+linkRates.Range)
	}
	return c
}
