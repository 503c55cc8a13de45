package history

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"io"

	"raftscope/internal/window/parts"
	"raftscope/replay"
)

// PrintRun prints all calls up to a view and the verdict, as a table or as one line of JSON. It reads a long run twice: to check
// the calls, and to list them. It fails like parts.Scan, or with w's error.
func PrintRun(ctx context.Context, w io.Writer, v replay.View, asJSON bool) error {
	var calls Long
	if err := parts.Scan(ctx, v, func(p parts.Part) error { return calls.TakeToList(ctx, p) }); err != nil {
		return err
	}
	verdict, listing := calls.Check(), calls.Listing(0)
	if asJSON {
		return printJSON(ctx, w, v, verdict, listing)
	}
	if err := parts.Scan(ctx, v, func(p parts.Part) error { return listing.Text(w, p.View) }); err != nil {
		return err
	}
	return verdict.WriteLines(w)
}

func printJSON(ctx context.Context, w io.Writer, v replay.View, verdict Verdict, listing *Listing) error {
	var text bytes.Buffer
	out, enc := bufio.NewWriter(w), json.NewEncoder(&text)
	enc.SetEscapeHTML(false)
	write := func(x any, without string) {
		text.Reset()
		enc.Encode(x) // these types always encode
		out.Write(bytes.TrimSuffix(text.Bytes(), []byte(without)))
	}
	const end = "]}\n" // the calls are the last field
	write(verdict.JSON(), end)
	comma := ""
	err := parts.Scan(ctx, v, func(p parts.Part) error {
		for _, call := range listing.Calls(p.View) {
			out.WriteString(comma)
			write(call.JSON(), "\n")
			comma = ","
		}
		return nil
	})
	if err != nil {
		return err
	}
	out.WriteString(end)
	return out.Flush()
}
