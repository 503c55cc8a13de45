package shrink

import (
	"slices"
	"strconv"
	"time"

	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// plainerCommands returns the ways to say step i with fewer options, the plainest first.
func plainerCommands(o *reproduction, i int) (all []editableScript) {
	var others []grammar.Command
	switch c := o.steps[i].cmd.(type) {
	case grammar.Write:
		others = plainerWrites(c)
	case grammar.Client:
		others = plainerClients(c)
	case grammar.Fault:
		others = plainerFaults(c)
	case grammar.Read:
		c.Retry = false
		others = append(others, c)
	case grammar.Heal:
		others = append(others, grammar.Heal{})
	case grammar.Cut:
		c.OneWay = false
		others = append(others, c)
	case grammar.Freeze:
		others = append(others, grammar.Freeze{Node: c.Node})
	case grammar.Restart:
		others = append(others, grammar.Restart{Node: c.Node})
	case grammar.Stop:
		others = append(others, grammar.Crash{Node: c.Node})
	}
	for _, cmd := range others {
		if cmd.String() == o.steps[i].cmd.String() {
			break // the rest is less plain than what is there
		}
		all = append(all, o.set(i, cmd))
	}
	return all
}

func plainerWrites(w grammar.Write) (all []grammar.Command) {
	plain := w
	plain.Retry, plain.Timeout = false, 0
	for _, times := range []int{0, 2, 3, 5, 10, 20, 50, 100} {
		if plain.Times = times; times < w.Times {
			all = append(all, plain)
		}
	}
	if plain.Times = w.Times; w.Size > 0 {
		small := plain
		small.Size = 0
		all = append(all, small)
	}
	return append(all, plain)
}

// plainerClients drops the options of a client, or else gives it only one kind of call.
func plainerClients(c grammar.Client) (all []grammar.Command) {
	plain := grammar.DefaultClient()
	all = append(all, plain)
	plain.Rate, plain.Concurrency = c.Rate, c.Concurrency
	all = append(all, plain)
	plain.Node, plain.Calls, plain.Mix = c.Node, c.Calls, grammar.CallMix{Set: 1}
	all = append(all, plain)
	if c.Size > 0 || c.Timeout > 0 {
		plain.Size, plain.Timeout = c.Size, c.Timeout
		all = append(all, plain)
	}
	return all
}

// diskError is the error of a disk that fails, by default.
const diskError = "EIO"

// plainerFaults turns a rule that acts by chance into one that acts once or always, and drops options.
func plainerFaults(f grammar.Fault) (all []grammar.Command) {
	plain := f
	if f.Verb == grammar.Fail && f.Ops.Node != "" {
		plain.With = diskError
	}
	if !isRule(f) {
		return []grammar.Command{plain}
	}
	sure := plain
	sure.Chance, sure.Skip = 1, 0
	once := sure
	once.Count = 1
	if f.Count == 0 && f.Chance == 1 {
		return []grammar.Command{sure, plain}
	}
	return []grammar.Command{once, sure, plain}
}

// conditionsForWait returns the ways to say what the advance at i waits for.
func conditionsForWait(o *reproduction, i int) (all []editableScript) {
	st := o.steps[i]
	if !is[grammar.Advance](st) {
		return nil
	}
	t := o.view.Timeline()
	before, after := t.At(st.from), t.At(st.to)
	candidates := []cond.Cond{cond.Leader{}}
	for n, node := range o.cluster.NodeNames() {
		if st.before[n].leads {
			candidates = append(candidates, cond.And{A: cond.Leader{}, B: cond.Not{C: cond.Leader{Node: node}}})
		}
		candidates = append(candidates, cond.NodeState{Node: node, Role: catalog.Crashed})
	}
	candidates = append(candidates, cond.LogsEqual{}, cond.Answered{})
	for _, c := range candidates {
		if !before.Holds(c) && after.Holds(c) {
			all = append(all, o.set(i, grammar.RunUntil{Cond: c, Timeout: timeoutFor(st.took)}))
		}
	}
	return all
}

// roundNumbers returns step i with rounder times, the roundest first.
func roundNumbers(o *reproduction, i int) (all []editableScript) {
	switch c := o.steps[i].cmd.(type) {
	case grammar.Advance:
		others := rounded(c.Duration)
		if o.cluster.App != "" && c.Duration >= time.Minute {
			others = shorterOutages(c.Duration)
		}
		for _, d := range others {
			all = append(all, o.replace(i, i+1, o.steps[i].advance(d)))
		}
	case grammar.Fault:
		for _, d := range rounded((c.By.Lo + c.By.Hi) / 2) {
			c.By = grammar.DelayRange{Lo: d, Hi: d}
			all = append(all, o.set(i, c))
		}
	}
	return all
}

// rounded returns durations near d that have fewer digits, and a lower one if d is long.
func rounded(d time.Duration) (all []time.Duration) {
	if d == 0 {
		return nil
	}
	if d > 2*time.Second {
		all = append(all, time.Second)
	}
	unit := grammar.DurationMin
	for unit*10 <= d {
		unit *= 10
	}
	for ; unit >= grammar.DurationMin && d%unit != 0; unit /= 10 {
		down := d.Truncate(unit)
		all = append(all, down, down+unit, down+2*unit)
	}
	return slices.DeleteFunc(all, func(d time.Duration) bool { return d > grammar.DurationMax })
}

// plainValues makes all writes of the built-in store set x, to 1, 2 and so on.
func plainValues(s editableScript) editableScript {
	n := 0
	for i, st := range s.steps {
		if w, ok := st.cmd.(grammar.Write); ok && w.Op != grammar.ApplyOp {
			n++
			w.Op, w.Key, w.Args = grammar.Set, "x", []string{strconv.Itoa(n)}
			s = s.set(i, w)
		}
	}
	return s
}
