package cli

import (
	"bufio"
	"bytes"
	"encoding/json"
	"io"
	"strings"

	"raftscope/internal/base/human"
)

// writeJSONLists is writeJSON for a value with lists that do not fit into memory. They are the fields with a name at a depth, and
// fill adds the items of the nth one in place of those that it has.
func writeJSONLists(w io.Writer, v any, depth int, field string, fill func(nth int, add func(any) error) error) error {
	var frame, item bytes.Buffer
	if err := writeJSON(&frame, v); err != nil {
		return err
	}
	indent := strings.Repeat("  ", depth)
	opening, closing := "\n"+indent+`"`+field+`": [`, "\n"+indent+"]" // no string has a raw line break
	out, enc := bufio.NewWriter(w), json.NewEncoder(&item)
	enc.SetIndent(indent+"  ", "  ")
	enc.SetEscapeHTML(false)
	pieces := strings.Split(frame.String(), opening)
	out.WriteString(pieces[0])
	for nth, piece := range pieces[1:] {
		out.WriteString(opening)
		comma, end := "", "]"
		err := fill(nth, func(x any) error {
			item.Reset()
			if err := enc.Encode(x); err != nil {
				return err
			}
			out.WriteString(comma + "\n  " + indent)
			comma, end = ",", closing
			_, err := out.Write(human.CleanJSON(bytes.TrimSpace(item.Bytes())))
			return err
		})
		if err != nil {
			return err
		}
		rest, empty := strings.CutPrefix(piece, "]")
		if !empty {
			_, rest, _ = strings.Cut(piece, closing)
		}
		out.WriteString(end + rest)
	}
	return out.Flush()
}

// writeResult prints what a command has found, as JSON or as text.
func writeResult(w io.Writer, result interface{ write(io.Writer) error }, asJSON bool) error {
	if asJSON {
		return writeJSON(w, result)
	}
	return result.write(w)
}
