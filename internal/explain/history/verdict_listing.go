package history

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"io"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// CallListing lists the calls of a run as they ended. It reads the run again for that, because they may not fit into memory.
type CallListing struct {
	Verdict CheckVerdict
	From    int // the calls that start before this position are only checked

	scan    RunScanner
	endings map[sm.ID]callEnding // of the calls that changed after their first part
	applied []cond.Ref           // the writes that took effect although their clients cannot know

	table           human.Table
	clients, others bool // a call comes from a background client, or did not simply take effect
}

// keepEnding remembers how a call has ended after its first part.
func (l *CallListing) keepEnding(c Call) {
	c.ownTexts()
	l.endings[c.ID] = c.callEnding
}

// List checks the calls of a run. It fails like scan or window.VisitMachines.
func List(ctx context.Context, scan RunScanner) (*CallListing, error) {
	l := &CallListing{scan: scan, endings: map[sm.ID]callEnding{}}
	calls := LongChecker{listing: l}
	err := scan(func(p window.Part) error {
		earlier := l.applied
		if calls.Take(p); !p.Last || !facts.MayUnsettle(p.View) {
			return nil
		}
		return window.VisitMachines(ctx, p.View, earlier, func(v replay.View, m *replay.Machine) { // they may be lost by now
			l.keepEnding(callIn(v, m))
		})
	})
	if err != nil {
		return nil, err
	}
	if l.Verdict, err = calls.Check(scan); err != nil {
		return nil, err
	}
	return l, nil
}

// note makes room for a call in the table.
func (l *CallListing) note(c *Call) {
	l.table.Measure(c.cells()...)
	l.clients, l.others = l.clients || c.Client != "", l.others || c.Effect != Took
	if c.Effect == MayTake && c.fate == replay.FateApplied {
		l.applied = append(l.applied, cond.Ref{Form: cond.ByID, Kind: catalog.Exec.Name(), ID: uint64(c.ID)})
	}
}

// Each calls do with the calls in the order in which they started. It fails like List, or with do's error.
func (l *CallListing) Each(do func(*Call) error) error {
	var requests requestFinder
	return l.scan(func(p window.Part) error {
		calls := callsSince(p.View, p.From)
		requests.complete(p.View, calls)
		for _, c := range calls {
			if c.from < l.From {
				continue
			}
			if e, ok := l.endings[c.ID]; ok {
				c.callEnding = e
			}
			if err := do(&c); err != nil {
				return err
			}
		}
		return nil
	})
}

// Text prints a table of the calls, and the verdict. It fails like List, or with w's error.
func (l *CallListing) Text(w io.Writer) error {
	client := "" // a table leaves out an empty column
	if l.clients {
		client = "client"
	}
	header := []string{"call", "node", client, "command", "start", "end", "client was told"}
	if l.others {
		header = append(header, "and it")
	}
	l.table.Measure(header...)
	out := bufio.NewWriter(w)
	out.WriteString(l.table.Line(header...))
	err := l.Each(func(c *Call) error {
		_, err := out.WriteString(l.table.Line(c.cells()[:len(header)]...))
		return err
	})
	if err != nil {
		return err
	}
	l.Verdict.WriteLines(out) // out keeps its error
	return out.Flush()
}

// PrintRun prints all calls up to a view and the verdict, as a table or as one line of JSON. It fails like window.Scan, or with
// w's error.
func PrintRun(ctx context.Context, w io.Writer, v replay.View, asJSON bool) error {
	l, err := List(ctx, ScanOf(ctx, v))
	switch {
	case err != nil:
		return err
	case asJSON:
		return l.printJSON(w)
	}
	return l.Text(w)
}

func (l *CallListing) printJSON(w io.Writer) error {
	var text bytes.Buffer
	out, enc := bufio.NewWriter(w), json.NewEncoder(&text)
	enc.SetEscapeHTML(false)
	write := func(x any, without string) {
		text.Reset()
		enc.Encode(x) // these types always encode
		out.Write(bytes.TrimSuffix(text.Bytes(), []byte(without)))
	}
	const end = "]}\n" // the calls are the last field
	write(l.Verdict.JSON(), end)
	comma := ""
	err := l.Each(func(c *Call) error {
		out.WriteString(comma)
		write(c.JSON(), "\n")
		comma = ","
		return nil
	})
	if err != nil {
		return err
	}
	out.WriteString(end)
	return out.Flush()
}
