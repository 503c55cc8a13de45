package cli

import (
	"bufio"
	"cmp"
	jsonv1 "encoding/json"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"io"

	"raftscope/internal/base/human"
)

// streamJSON prints the same bytes as writeJSON, but does not keep them all in memory.
func streamJSON(w io.Writer, v any, opts ...json.Options) error {
	out := bufio.NewWriter(w)
	enc := jsontext.NewEncoder(jsonCleaner{out}, jsonv1.DefaultOptionsV1(), jsontext.EscapeForHTML(false), jsontext.WithIndent("  "))
	err := json.MarshalEncode(enc, v, opts...)
	return cmp.Or(out.Flush(), err) // Flush has the writer's error without the encoder's words
}

// jsonCleaner applies human.CleanJSON. An encoder only writes whole tokens, so it never splits a character.
type jsonCleaner struct{ io.Writer }

// Write implements io.Writer.
func (c jsonCleaner) Write(p []byte) (int, error) {
	_, err := c.Writer.Write(human.CleanJSON(p))
	return len(p), err
}

// writeJSONLists is streamJSON for a value with lists of T that do not fit into memory. fill adds the items of the nth list in place
// of those that it has.
func writeJSONLists[T any](w io.Writer, v any, fill func(nth int, add func(T) error) error) error {
	var unfilled error
	nth := 0
	list := json.MarshalToFunc(func(enc *jsontext.Encoder, _ []T) error {
		if err := enc.WriteToken(jsontext.BeginArray); err != nil {
			return err
		}
		var unwritten error
		err := fill(nth, func(item T) error {
			unwritten = json.MarshalEncode(enc, item)
			return unwritten
		})
		if unwritten == nil {
			unfilled = err
		}
		nth++
		return cmp.Or(err, enc.WriteToken(jsontext.EndArray))
	})
	err := streamJSON(w, v, json.WithMarshalers(list))
	return cmp.Or(unfilled, err) // the encoder would put its own words before the error of fill
}

// writeResult prints what a command has found, as JSON or as text.
func writeResult(w io.Writer, result interface{ write(io.Writer) error }, asJSON bool) error {
	if asJSON {
		return writeJSON(w, result)
	}
	return result.write(w)
}
