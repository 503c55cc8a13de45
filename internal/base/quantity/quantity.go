// Package quantity has sizes and rates, and reads them as people write them.
package quantity

import (
	"math"
	"math/big"
	"math/bits"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// Size is a number of bytes.
type Size int64

// Rate is a number of bits per second. Zero means that there is no limit.
type Rate int64

// longest is more than any run lasts. Thousands of such times still add up without an overflow.
const longest = 1000 * time.Hour

// Time returns how long some bytes take.
func (r Rate) Time(s Size) time.Duration {
	if r == 0 {
		return 0
	}
	return scale(int64(s), 8*int64(time.Second), int64(r))
}

// In returns how many bytes pass in some time.
func (r Rate) In(d time.Duration) Size { return Size(scale(int64(d), int64(r), 8*int64(time.Second))) }

// Retime returns how long something takes at another rate, if it takes d at r.
func (r Rate) Retime(d time.Duration, other Rate) time.Duration {
	if other == 0 {
		return 0
	}
	return scale(int64(d), int64(r), int64(other))
}

// scale returns n*times/per, up to longest. Floating point would give other digests on processors that fuse operations.
func scale(n, times, per int64) time.Duration {
	hi, lo := bits.Mul64(uint64(max(n, 0)), uint64(times))
	if hi >= uint64(per) {
		return longest
	}
	quotient, _ := bits.Div64(hi, lo, uint64(per))
	return time.Duration(min(quotient, uint64(longest)))
}

// prefixes are the decimal and binary prefixes of units, the largest of each first.
var prefixes = []struct {
	text   string
	factor int64
}{{"T", 1e12}, {"G", 1e9}, {"M", 1e6}, {"K", 1e3}, {"Ti", 1 << 40}, {"Gi", 1 << 30}, {"Mi", 1 << 20}, {"Ki", 1 << 10}, {"", 1}}

var written = regexp.MustCompile(`^(?i)(\d{1,19}(?:\.\d{1,19})?|\.\d{1,19})((?:[kmgt]i?)?)(bits?|bytes?|b|)(/s|/sec|ps|)$`)

// writtenQuantity is a quantity as it is written.
type writtenQuantity struct{ number, prefix, unit, per string }

func split(s string) (t writtenQuantity, ok bool) {
	if m := written.FindStringSubmatch(s); m != nil {
		return writtenQuantity{m[1], m[2], m[3], m[4]}, true
	}
	return t, false
}

func (t writtenQuantity) spells(unit string) bool {
	return strings.HasPrefix(strings.ToLower(t.unit), unit)
}

// count returns the number with its prefix, multiplied by a fraction. It is rounded down.
func (t writtenQuantity) count(times, per int64) (n int64, ok bool) {
	x, _ := new(big.Rat).SetString(t.number)
	for _, p := range prefixes {
		if strings.EqualFold(p.text, t.prefix) {
			x.Mul(x, big.NewRat(p.factor*times, per))
		}
	}
	whole := new(big.Int).Quo(x.Num(), x.Denom())
	return whole.Int64(), whole.IsInt64()
}

// ParseSize reads 512, 40k, 15MB, 15mb or 1.5GiB. It refuses 15Mb, which is how bits are written, but rarely means them.
func ParseSize(s string) (_ Size, ok bool) {
	t, ok := split(s)
	mayBeBits := t.unit == "b" && len(t.prefix) == 1 && t.prefix == strings.ToUpper(t.prefix)
	if !ok || t.per != "" || mayBeBits {
		return 0, false
	}
	per := int64(1)
	if t.spells("bit") {
		per = 8
	}
	n, ok := t.count(1, per)
	return Size(n), ok
}

// ParseRate reads 100Mbit, 100Mbps, 200MB/s or 200MiB. It refuses what people write for both bits and bytes: 100M, 100mb/s, 100MBPS.
func ParseRate(s string) (_ Rate, ok bool) {
	t, ok := split(s)
	var unitBits int64
	switch {
	case !ok:
	case t.spells("bit"), t.unit+t.per == "bps":
		unitBits = 1
	case t.spells("byte"), t.unit == "B" && t.per != "PS", t.unit == "b" && len(t.prefix) == 2:
		unitBits = 8
	}
	if unitBits == 0 {
		return 0, false
	}
	n, ok := t.count(unitBits, 1)
	return Rate(n), ok
}

// exact returns the shortest text of a number with a prefix.
func exact(n int64) (shortest string) {
	for _, p := range prefixes {
		x := big.NewRat(n, p.factor)
		decimals, isFinite := x.FloatPrec()
		isUsable := isFinite && (n >= p.factor || p.factor == 1) // nobody writes 0.5KB
		if s := x.FloatString(decimals) + p.text; isUsable && (shortest == "" || len(s) < len(shortest)) {
			shortest = s
		}
	}
	return shortest
}

// String returns the size as ParseSize reads it, like 15MB.
func (s Size) String() string { return exact(int64(s)) + "B" }

// String returns the rate as ParseRate reads it, in the unit for links, like 100Mbit.
func (r Rate) String() string { return exact(int64(r)) + "bit" }

// InBytes is String in the unit for disks, like 200MB/s.
func (r Rate) InBytes() string {
	if r%8 != 0 {
		return r.String()
	}
	return Size(r/8).String() + "/s"
}

// Rounded returns the size for a sentence, in the decimal units in which sizes are mostly given: "15 MB", "1.6 GB".
func (s Size) Rounded() string {
	for _, p := range prefixes[:4] {
		if x := float64(s) / float64(p.factor); x >= 9.95 {
			return strconv.FormatFloat(math.Round(x), 'f', 0, 64) + " " + p.text + "B"
		} else if x >= 0.9995 {
			return strconv.FormatFloat(math.Round(10*x)/10, 'f', -1, 64) + " " + p.text + "B"
		}
	}
	return strconv.FormatInt(int64(s), 10) + " B"
}
