package human

import (
	"fmt"
	"strconv"
	"strings"
)

// Plural returns a number with its noun: "1 event", "2 entries", "12345 events".
func Plural[N int | uint64](n N, thing string) string { return fmt.Sprintf("%d %s", n, noun(n, thing)) }

// Count is Plural with commas: "12,345 events".
func Count(n int, thing string) string { return Thousands(n) + " " + noun(n, thing) }

func noun[N int | uint64](n N, thing string) string {
	if n == 1 {
		return thing
	}
	if stem, ok := strings.CutSuffix(thing, "ry"); ok {
		return stem + "ries"
	}
	if strings.HasSuffix(thing, "sh") {
		return thing + "es"
	}
	return thing + "s"
}

// Pick returns the words that agree with a number, like "is" or "are".
func Pick(n int, one, several string) string {
	if n == 1 {
		return one
	}
	return several
}

// Thousands returns a number with commas: 12,345.
func Thousands(n int) string {
	text := strconv.Itoa(n)
	for i := len(text) - 3; i > 0 && text[i-1] != '-'; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}

// Times returns "once", "twice" or "3 times".
func Times(n int) string {
	switch n {
	case 1:
		return "once"
	case 2:
		return "twice"
	}
	return Count(n, "time")
}

// Bytes returns a size: "812 B", "1.5 KiB", "400 MiB".
func Bytes(n int64) string {
	if n < 1<<10 {
		return fmt.Sprintf("%d B", n)
	}
	size, units := float64(n)/(1<<10), []string{"KiB", "MiB", "GiB", "TiB"}
	for ; size >= 1<<10 && len(units) > 1; units = units[1:] {
		size /= 1 << 10
	}
	if size < 10 {
		return strings.TrimSuffix(fmt.Sprintf("%.1f", size), ".0") + " " + units[0]
	}
	return fmt.Sprintf("%.0f %s", size, units[0])
}
