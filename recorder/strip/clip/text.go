// Package clip cuts users' texts to their lengths, and keeps what raft and raftscope say in errors and log lines. A real server
// imports it, so it knows nothing about events.
package clip

import (
	"math"
	"strconv"
	"strings"
	"unicode/utf8"
)

// Limit is how many bytes of a user's text stay. Its methods give the same result if you apply them twice.
type Limit int

// labelHash matches the hash of a long value in its label.
var labelHash = Lazy(` #[0-9a-f]{8}| B, [0-9a-f]{8}\)`)

// Text cuts a user's text: "set p...[16 bytes]", or "[16 bytes]" if nothing stays.
func (l Limit) Text(s string) string {
	kept, bytes, _ := Parse(s)
	keep := min(int(l), len(kept))
	if keep > 0 {
		if at := labelHash().FindStringIndex(kept); at != nil {
			keep = min(keep, at[0])
		}
	}
	if keep == bytes {
		return s
	}
	for 0 < keep && keep < len(kept) && !utf8.RuneStart(kept[keep]) {
		keep--
	}
	length := "[" + strconv.Itoa(bytes) + " bytes]"
	if keep == 0 {
		return length
	}
	return kept[:keep] + "..." + length
}

// clipped matches the form of catalog.Clipped. In the label of an entry, a tag can follow it.
var clipped = Lazy(`(?s)^(?:(.+)\.\.\.)?\[(\d+) bytes\](?: #[0-9a-f]{8})?$`)

// Parse returns what Text has kept, and the length of the whole text. For a complete text, it returns all of it and false.
func Parse(s string) (kept string, bytes int, ok bool) {
	if strings.Contains(s, " bytes]") { // most texts are complete
		if found := clipped().FindStringSubmatch(s); found != nil {
			if n, err := strconv.Atoi(found[2]); err == nil && n > len(found[1]) {
				return found[1], n, true
			}
		}
	}
	return s, len(s), false
}

// colon joins the parts of an error, and precedes the arguments of a log line.
const colon = ": "

// Error keeps the known parts at the beginning of an error, and a cause from the system at its end. It cuts what is between them:
// "failed to persist snapshot: [31 bytes]: no space left on device".
func (l Limit) Error(s string) string {
	known, rest := cutKnown(s)
	if at := strings.LastIndex(rest, colon); at >= 0 && causes().Has(rest[at+len(colon):]) {
		return known + l.Text(rest[:at]) + rest[at:]
	}
	return known + l.Text(rest)
}

// cutKnown splits a text after its known parts and their colons.
func cutKnown(s string) (known, rest string) {
	for rest = s; rest != ""; {
		n := max(phrases().begins(rest), causes().begins(rest))
		if n == 0 {
			break
		}
		rest = strings.TrimPrefix(rest[n:], colon)
	}
	return s[:len(s)-len(rest)], rest
}

var logArgument = Lazy(`^( ?)([a-zA-Z][a-zA-Z -]*)=("(?:[^"\\]|\\.)*"|[^ "]*)`)

// Line strips a line of raft's log: "message: key=value key=value".
func (l Limit) Line(s string) string {
	kept, rest := cutKnown(s)
	first := len(kept)
	for kept != "" {
		found := logArgument().FindStringSubmatch(rest)
		if found == nil || logKeys[found[2]] == unknownValue {
			break
		}
		key, written := found[2], found[3]
		value, err := strconv.Unquote(written)
		if err != nil {
			value = written
		}
		if left := l.Argument(key, value); left != value {
			if written = left; strings.ContainsAny(left, ` "`) {
				written = strconv.Quote(left)
			}
		}
		kept, rest = kept+found[1]+key+"="+written, rest[len(found[0]):]
	}
	if more, spaced := strings.CutPrefix(rest, " "); spaced && len(kept) > first {
		kept, rest = kept+" ", more
	}
	return kept + l.Error(rest)
}

// Argument strips the value of an argument in a line of raft's log.
func (l Limit) Argument(key, value string) string {
	switch logKeys[key] {
	case plainValue:
		return value
	case errorValue:
		return l.Error(value)
	case sizeValue:
		if n, err := strconv.ParseInt(value, 10, 64); err == nil {
			return strconv.FormatInt(Size(n), 10)
		}
	}
	return l.Text(value)
}

var storageError = Lazy(`storage error: .*? cannot [a-z ]+: |^raft did not start: `)

// Mark strips a mark in a server's recording. Marks are notes, so they stay, except for an error that the recorder has quoted.
func (l Limit) Mark(s string) string {
	if at := storageError().FindStringIndex(s); at != nil {
		return s[:at[1]] + l.Error(s[at[1]:])
	}
	return s
}

// sizeStep is the precision of a snapshot's size, in bytes.
const sizeStep = 1 << 10

// Size rounds the size of a snapshot up. If an application compresses its snapshots, their exact sizes depend on the values.
func Size(bytes int64) int64 {
	return (min(bytes, math.MaxInt64-sizeStep) + sizeStep - 1) &^ (sizeStep - 1)
}

var (
	stackLine = Lazy(`^(?:goroutine \d+ [^\[]*\[[^\[\]{}]*\]:|\t.*\.(?:go|s):\d+(?: .*)?|created by \S+(?: in goroutine \d+)?|(?:fatal error|panic: runtime error): .*)$`)
	stackCall = Lazy(`^(\S+\.\S+|panic)\((?:0x[0-9a-f]+|[{}, ?._])*\)$`)
)

// labels matches the pprof labels of a goroutine. Any key or value can be quoted, and then have brackets, braces and escaped quotes.
const labels = `\{(?:[^"{}]|"(?:[^"\\]|\\.)*")*\}`

var labeledHeader = Lazy(`(goroutine \d+ [^\[]*\[[^\[\]{}]*?)(?:\] ` + labels + `| labels:` + labels + `\]):$`)

// WithoutLabels drops the labels from a line that ends with the header of a goroutine. It leaves other lines alone.
//
//	goroutine 7 [running] {job: flush}:               since Go 1.27
//	goroutine 7 [running labels:{"job": "flush"}]:    Go 1.26 with GODEBUG=tracebacklabels=1
func WithoutLabels(line string) string { return labeledHeader().ReplaceAllString(line, "$1]:") }

// Crash returns Go's report of a crash with only the stacks and the runtime's own errors. The arguments of calls and the labels of
// goroutines are left out.
func Crash(report string) string {
	lines := strings.Split(report, "\n")
	for i, line := range lines {
		if call := stackCall().FindStringSubmatch(line); call != nil {
			lines[i] = call[1] + "(...)"
		} else if bare := WithoutLabels(line); stackLine().MatchString(bare) {
			lines[i] = bare
		} else {
			lines[i] = Limit(0).Error(line)
		}
	}
	return strings.Join(lines, "\n")
}
