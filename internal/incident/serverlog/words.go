package serverlog

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// count returns "1 line" or "12,000 lines".
func count(n int, noun string) string {
	return thousands(n) + " " + pick(n, noun, noun+"s")
}

func thousands(n int) string {
	s := strconv.Itoa(n)
	for i := len(s) - 3; i > 0; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}

// times returns "once", "twice" or "3 times".
func times(n int) string {
	switch n {
	case 1:
		return "once"
	case 2:
		return "twice"
	}
	return count(n, "time")
}

func pick(n int, one, several string) string {
	if n == 1 {
		return one
	}
	return several
}

// list returns "a, b and c". It names at most six.
func list(all []string) string {
	if len(all) > 6 {
		all = append(all[:5:5], count(len(all)-5, "other"))
	}
	if n := len(all); n > 1 {
		return strings.Join(all[:n-1], ", ") + " and " + all[n-1]
	}
	return strings.Join(all, "")
}

// lasting returns a duration as people say it: 58 ms, 1.2 s, 25 min, 13.6 h, 3 days.
func lasting(d time.Duration) string {
	round := func(unit time.Duration) string {
		return strings.TrimSuffix(fmt.Sprintf("%.1f", float64(d)/float64(unit)), ".0")
	}
	switch {
	case d < time.Second:
		return fmt.Sprintf("%d ms", d.Round(time.Millisecond).Milliseconds())
	case d < 2*time.Minute:
		return round(time.Second) + " s"
	case d < time.Hour:
		return fmt.Sprintf("%.0f min", d.Minutes())
	case d < 72*time.Hour:
		return round(time.Hour) + " h"
	}
	return fmt.Sprintf("%.0f days", d.Hours()/24)
}

// offsetText returns "2 s ahead" or "8 h behind".
func offsetText(d time.Duration) string {
	if d < 0 {
		return lasting(-d) + " behind"
	}
	return lasting(d) + " ahead"
}

// sentences joins those that are not empty.
func sentences(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), " ")
}

// gist returns the end of an error, where Go puts the cause: "connection refused".
func gist(err string) string {
	if at := strings.LastIndex(err, ": "); at >= 0 && at+2 < len(err) {
		err = err[at+2:]
	}
	if runes := []rune(err); len(runes) > 100 {
		return string(runes[:100]) + "…"
	}
	return err
}
