package inspect

import (
	"encoding/json"
	"fmt"
	"io"

	"raftscope/internal/base/human"
	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/sm"
)

// PrintEvents is print events or print log for the events of a view from a position on. They must be loaded.
func PrintEvents(w io.Writer, v replay.View, from int, c grammar.Print) (err error) {
	t := v.Timeline()
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	for i := from; i < v.Events() && err == nil; i++ {
		switch e := t.Event(i); {
		case !PrintsEvent(c, e):
		case c.Options.JSON:
			err = enc.Encode(t.EventJSON(i, c.Options.Real))
		default:
			_, err = fmt.Fprintf(w, "%s  %s\n", human.Seconds(e.At), t.Describe(i, c.Options.Real))
		}
	}
	return err
}

// PrintsEvent reports whether print events or print log has a line for an event.
func PrintsEvent(c grammar.Print, e sm.Event) bool {
	if c.What == grammar.PrintLog {
		return e.Type == sm.Log
	}
	differsBetweenRuns := e.Type == sm.Attributed && sm.IsReal(e.Key)
	return !differsBetweenRuns || c.Options.Real || c.Options.JSON
}
