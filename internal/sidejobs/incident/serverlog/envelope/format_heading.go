package envelope

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
)

// heading matches "==> s1.log <==", "## s1", "**s1**" and "s1:".
var heading = regexp.MustCompile(`^(?:[-=#*>]+ *([\w./][-\w./]*\w)[-=#*<: ]*|([-\w./]+):)\s*$`)

// headingOf returns the name in a line that only introduces a log, or nil.
func headingOf(line []byte) []byte {
	const maxHeading = 80
	if len(line) == 0 || isDigit(line[0]) || line[0] != '=' && (len(line) > maxHeading || hasClock(line)) {
		return nil
	}
	if m := heading.FindSubmatch(line); m != nil {
		for _, name := range m[1:] {
			if isName(name) {
				return name
			}
		}
	}
	return introduced(bytes.TrimSpace(line))
}

// fillers are the words around the name in "Here are the logs of the old leader s1:" and "$ kubectl logs s1".
var fillers = strings.Fields(`and are at docker first follower for from here host is its kubectl leader log logs machine my new node of old on
	other our output pod s said same says second server shows the these third this time while`)

// introduced returns the only word of an introduction that can be a name. "Server 2" is one word.
func introduced(line []byte) (name []byte) {
	introduces := bytes.HasSuffix(bytes.TrimRight(line, "*_"), []byte(":")) || hasPrefix(line, "#") || hasPrefix(line, "**")
	var previous []byte
	for word := range bytes.FieldsFuncSeq(line, func(r rune) bool { return r < 0x80 && !inWord[r] }) {
		word = bytes.Trim(word, ".-_")
		lowered := strings.ToLower(string(word))
		switch {
		case len(word) == 0:
			continue
		case slices.Contains(fillers, lowered):
			introduces = introduces || lowered == "log" || lowered == "logs"
		case name != nil && (isDigit(word[0]) && isName(word) || digits(word) == len(word)): // its address
		case name != nil:
			return nil
		case digits(word) == len(word) && previous != nil:
			name = slices.Concat(bytes.ToLower(previous), []byte("-"), word)
		default:
			name = word
		}
		previous = word
	}
	if !introduces || !isName(name) {
		return nil
	}
	return name
}

// hasClock reports whether a line has a time of day near its beginning, as prose does not.
func hasClock(line []byte) bool {
	for line = line[:min(len(line), 128)]; ; {
		at := bytes.IndexByte(line, ':')
		if at < 0 {
			return false
		}
		if at > 0 && at+3 < len(line) && line[at+3] == ':' && isDigit(line[at-1]) && isDigit(line[at+1]) {
			return true
		}
		line = line[at+1:]
	}
}
