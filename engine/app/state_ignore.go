package app

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// IgnoredKey is the attribute that names a path of App.Ignore, when that first leaves out a field.
const IgnoredKey = "ignored"

const (
	anyKey   = "[*]"
	pathForm = `a path as reports print it, like lastIndex, counts["k0"] or leases[*].ExpiresAt`
)

// fieldName matches a struct's field, or the one that stands for a dynamic type.
var fieldName = regexp.MustCompile(`^([\pL_][\pL\pN_]*|\(type\))`)

// ignorePattern is a path of App.Ignore.
type ignorePattern struct {
	path    string
	parts   [][]byte // with any key between two of them
	matched bool
}

// CheckIgnore fails if a path of App.Ignore is malformed.
func CheckIgnore(paths []string) error {
	_, err := parsePatterns(paths)
	return err
}

func parsePatterns(paths []string) (all []*ignorePattern, err error) {
	for _, path := range paths {
		p, ok := parsePattern(path)
		if !ok {
			return nil, fmt.Errorf("App.Ignore has %#q, expected %s", path, pathForm)
		}
		all = append(all, p)
	}
	return all, nil
}

func parsePattern(path string) (_ *ignorePattern, ok bool) {
	p := &ignorePattern{path: path}
	text := []byte(path)
	literal := 0 // where the current part begins
	for at := 0; at < len(text); {
		n := stepLen(text[at:], at == 0)
		if n == 0 {
			return nil, false
		}
		if path[at:at+n] == anyKey {
			p.parts = append(p.parts, text[literal:at])
			literal = at + n
		}
		at += n
	}
	p.parts = append(p.parts, text[literal:])
	return p, path != ""
}

// stepLen returns the length of the key or the field with which a text begins, or 0. Only a path's first field has no dot.
func stepLen(text []byte, first bool) int {
	switch {
	case text[0] == '[':
		return keyLen(text)
	case first:
		return len(fieldName.Find(text))
	case text[0] == '.' && fieldName.Match(text[1:]):
		return 1 + len(fieldName.Find(text[1:]))
	}
	return 0
}

// keyLen returns the length of the key or index with which a text begins, with its brackets. It is 0 if there is none.
func keyLen(text []byte) int {
	if !bytes.HasPrefix(text, []byte("[")) {
		return 0
	}

	depth, inString := 0, false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case inString && c == '\\':
			i++
		case c == '"':
			inString = !inString
		case inString:
		case c == '[':
			depth++
		case c == ']' && depth == 1:
			return i + 1
		case c == ']':
			depth--
		}
	}
	return 0
}

// covers reports whether a path leads to the pattern's field, or into it.
func (p *ignorePattern) covers(path []byte) bool {
	for i, part := range p.parts {
		if i > 0 {
			n := keyLen(path)
			if n == 0 {
				return false
			}
			path = path[n:]
		}

		if !bytes.HasPrefix(path, part) {
			return false
		}
		path = path[len(part):]
	}
	return len(path) == 0 || path[0] == '.' || path[0] == '['
}

// ignores reports whether App.Ignore leaves out the current path, and notes the patterns that say so.
func (w *stateWalker) ignores() (ignored bool) {
	for _, p := range w.ignore {
		if p.covers(w.path) {
			p.matched = true
			ignored = true
		}
	}
	return ignored
}

// Matched returns the paths of App.Ignore that have left out a field so far.
func (r *stateReader) Matched() (paths []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, p := range r.walker.ignore {
		if p.matched {
			paths = append(paths, p.path)
		}
	}
	return paths
}

// Unmatched returns sentences about the paths of App.Ignore that are not among the matched ones, or "".
func (a *App) Unmatched(matched []string) string {
	var idle []string
	for _, path := range a.Ignore {
		isInside := func(outer string) bool { // then the walker has stopped before it
			p, ok := parsePattern(outer)
			return ok && p.covers([]byte(path))
		}
		if !slices.ContainsFunc(matched, isInside) {
			idle = append(idle, fmt.Sprintf("%#q", path))
		}
	}
	if len(idle) == 0 {
		return ""
	}
	return "App.Ignore has " + strings.Join(idle, " and ") + ", but no state had such a field. Expected " + pathForm
}
