package envelope

import "bytes"

// readPrefix finds the time, the host and the program in what comes before the level.
func (l *Line) readPrefix(prefix []byte) {
	var previous []byte // the word before this one, if it can be a host
	for {
		for len(prefix) > 0 && (prefix[0] == ' ' || prefix[0] == '\t' || prefix[0] == '"') {
			prefix = prefix[1:]
		}
		if len(prefix) == 0 {
			return
		}
		if stamp, n := readStamp(prefix); n > 0 {
			l.Time = better(l.Time, stamp)
			prefix, previous = prefix[n:], nil
			continue
		}
		word := prefix[:wordEnd(prefix)]
		prefix = prefix[len(word):]
		switch {
		case word[0] == '|' && previous != nil: // docker compose: web-1  |
			l.Host = previous
		case bytes.HasPrefix(word, []byte("[pod/")): // kubectl logs --prefix: [pod/vault-0/vault]
			l.Host, _, _ = bytes.Cut(word[len("[pod/"):], []byte("/"))
		case word[len(word)-1] == ':' && previous != nil: // syslog: host-1 nomad[813]:
			l.Host = previous
			l.Program, _, _ = bytes.Cut(word[:len(word)-1], []byte("["))
		case isStream(word):
		case isHost(bytes.TrimRight(word, ":|")):
			previous = bytes.TrimRight(word, ":|")
			if len(l.Host) == 0 {
				l.Host = previous
			}
			continue
		}
		previous = nil
	}
}

// wordEnd returns the length of the first word. A time that follows a colon is a word of its own,
// as in the output of grep.
func wordEnd(text []byte) int {
	for i, c := range text {
		if c == ' ' || c == '\t' {
			return i
		}
		if c == ':' {
			if _, n := readStamp(text[i+1:]); n > 0 {
				return i + 1
			}
		}
	}
	return len(text)
}

// isStream reports whether a word is one that Kubernetes' container runtimes put after the time.
func isStream(word []byte) bool {
	switch string(word) {
	case "stdout", "stderr", "F", "P":
		return true
	}
	return false
}

// isHost reports whether a word can be the name of a host, a container or a file. A number cannot.
func isHost(word []byte) bool {
	named := false
	for _, c := range word {
		switch {
		case c >= 'a' && c <= 'z', c >= 'A' && c <= 'Z', c == '.':
			named = true
		case !isDigit(c) && c != '-' && c != '_' && c != '@' && c != '/':
			return false
		}
	}
	return named && len(word) <= 253
}
