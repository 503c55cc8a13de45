package inspect

import (
	"bufio"
	"context"
	"io"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/replay/window"
)

// outcomes prints all calls with their outcomes, or only the failed writes by fate. It reads a long run several times, and
// fails like window.Scan.
func (p Printer) outcomes(ctx context.Context, w io.Writer, onlyFailed bool) error {
	end := p.View
	if onlyFailed {
		return printFailed(ctx, w, end)
	}

	printTable := replay.PrintCalls
	if p.Narrow {
		printTable = replay.PrintNarrowCalls
	}

	var answers knownbugs.CheckedAnswers
	err := printTable(w, "", func(add func(replay.CallRow)) error {
		next := 1
		answers = knownbugs.CheckedAnswers{} // the table may be read twice
		inOrder := func(p window.Part) (all []*replay.Machine) {
			answers.Add(p.View, p.From)
			for ; p.Exec(next).Known(); next++ {
				all = append(all, p.Exec(next).Machine)
			}
			return all
		}
		return facts.EachFinal(ctx, end, 0, inOrder, func(v replay.View, m *replay.Machine) {
			add(v.OutcomeRow(m))
		})
	})
	if text := answers.String(); err == nil && text != "" {
		_, err = io.WriteString(w, text+"\n")
	}
	return err
}

// printFailed reads the run once to measure the table, and once for each fate that occurs.
func printFailed(ctx context.Context, w io.Writer, end replay.View) error {
	const commandMax, errorMax = 40, 80
	each := func(do func(facts.WriteFate, []string)) error {
		return facts.EachFinal(ctx, end, 0, facts.FailedIn, func(v replay.View, m *replay.Machine) {
			fate := facts.FateOf(v, m)
			do(fate, []string{m.Name(), m.Node(), human.Clip(m.Command(), commandMax), latency.FateNames[fate], human.ClipError(latency.ErrorOf(v.Of(m)), errorMax)})
		})
	}
	var tab human.Table
	var counts latency.FateCounts
	header := []string{"call", "node", "command", "fate", "client was told"}
	tab.Measure(header...)
	if err := each(func(fate facts.WriteFate, cells []string) { tab.Measure(cells...); counts[fate]++ }); err != nil {
		return err
	}
	out := bufio.NewWriter(w)
	if counts == (latency.FateCounts{}) {
		out.WriteString("no write has failed\n")
		return out.Flush()
	}
	out.WriteString(tab.Line(header...))
	for listed, n := range counts {
		if n == 0 {
			continue
		}
		err := each(func(fate facts.WriteFate, cells []string) {
			if int(fate) == listed {
				out.WriteString(tab.Line(cells...))
			}
		})
		if err != nil {
			return err
		}
	}
	return out.Flush()
}
