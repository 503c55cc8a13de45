package replay

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"raftscope/internal/base/human"
)

// Call is a request with all of its attempts.
type Call struct {
	Order    int // of its beginning
	Client   int // 0 if a command made it
	Attempts int
	Status   CallStatus
	TimedOut bool // its caller has stopped waiting. The call continues, so it can have any Status
	Write    bool
	Applied  []string // the names of its applied attempts, if there are several or the client got an error
}

// ClientTally counts the calls of a client in the background and their answers.
type ClientTally struct {
	Client  int
	Calls   int // a call and its retries count once
	OK      int
	Errors  int
	Open    int // not answered yet, or to be retried
	Never   int // of the open ones, those that raft left without an answer when it shut down
	Retried int // retries
}

// CallTally adds up calls, in any order. The zero value is ready.
type CallTally struct {
	Clients []ClientTally // in the background, by number

	timedOut      map[int]int // calls, by client
	retried       bool        // a write
	twice, untold doubtfulWrites
}

// listedMax is how many writes of a group Text names.
const listedMax = 5

// doubtfulWrites counts some writes, and has the first ones.
type doubtfulWrites struct {
	count int
	first []Call
}

// Add adds a call.
func (t *CallTally) Add(c Call) {
	t.retried = t.retried || c.Write && c.Attempts > 1
	if len(c.Applied) > 1 {
		t.twice.add(c)
	} else if len(c.Applied) == 1 {
		t.untold.add(c)
	}
	if c.Client == 0 {
		return
	}
	i, known := slices.BinarySearchFunc(t.Clients, c.Client, func(x ClientTally, n int) int { return cmp.Compare(x.Client, n) })
	if !known {
		t.Clients = slices.Insert(t.Clients, i, ClientTally{Client: c.Client})
	}
	client := &t.Clients[i]
	client.Calls++
	client.Retried += c.Attempts - 1
	switch c.Status {
	case CallOK:
		client.OK++
	case CallFailed:
		client.Errors++
	case CallNever:
		client.Never++
		client.Open++
	default:
		client.Open++
	}

	if c.TimedOut {
		if t.timedOut == nil {
			t.timedOut = map[int]int{}
		}
		t.timedOut[c.Client]++
	}
}

func (d *doubtfulWrites) add(c Call) {
	d.count, d.first = d.count+1, append(d.first, c)
	slices.SortFunc(d.first, func(a, b Call) int { return cmp.Compare(a.Order, b.Order) })
	d.first = d.first[:min(d.count, listedMax)]
}

// Text returns a line for each client in the background. If there are any, or if somebody retried a write, it also lists the
// writes that were applied twice or in spite of an error.
func (t *CallTally) Text() string {
	var b strings.Builder
	for _, c := range t.Clients {
		fmt.Fprintf(&b, "client %d: %d calls, %d ok, %d errors, %d made again, %d still open", c.Client, c.Calls, c.OK, c.Errors, c.Retried, c.Open-c.Never)
		if c.Never > 0 {
			fmt.Fprintf(&b, ", %d never answered", c.Never)
		}
		if n := t.timedOut[c.Client]; n > 0 {
			fmt.Fprintf(&b, "; %d exceeded the caller's timeout", n)
		}
		b.WriteByte('\n')
	}
	if len(t.Clients) > 0 || t.retried {
		t.twice.text(&b, "applied twice", "applied more than once")
		t.untold.text(&b, "applied though its client was told an error", "applied though their clients were told an error")
	}
	return b.String()
}

// text prints a line about the writes. The word one is for a single write, several for more.
func (d *doubtfulWrites) text(b *strings.Builder, one, several string) {
	switch {
	case d.count == 0:
		return
	case d.count > 1:
		fmt.Fprintf(b, "%d writes were %s: ", d.count, several)
	case len(d.first[0].Applied) <= 2:
		fmt.Fprintf(b, "1 write was %s: ", one)
	default:
		fmt.Fprintf(b, "1 write was %s: ", several)
	}
	var names []string
	for _, c := range d.first {
		names = append(names, attemptNames(c.Applied))
	}
	if d.count > listedMax {
		names = append(names, fmt.Sprintf("and %d more", d.count-listedMax))
	}
	fmt.Fprintln(b, strings.Join(names, "; "))
}

// attemptNames names the attempts of a write: exec#57 and its retry exec#63.
func attemptNames(names []string) string {
	switch first, retries := names[0], names[1:]; len(retries) {
	case 0:
		return first
	case 1:
		return first + " and its retry " + retries[0]
	default:
		return first + " and its retries " + strings.Join(retries, ", ")
	}
}

// CallStatus is how an attempt stands for its client. A call has the status of its newest attempt.
//
// Everything that counts calls uses it, so "failed" has one meaning. What became of a write's entry is another fact, its fate.
type CallStatus uint8

// The statuses.
const (
	CallOpen    CallStatus = iota // it has no answer yet
	CallRetried                   // it got an error, and the client tries again
	CallOK
	CallFailed // its final answer was an error. It may be applied anyway
	CallNever  // raft has shut down without answering it
	CallUnseen // the recording stops before its answer

	CallStatuses // how many there are
)

// IsPending reports whether the call continues.
func (s CallStatus) IsPending() bool { return s == CallOpen || s == CallRetried }

// CallRow is an attempt in the table of outcomes.
type CallRow struct {
	Cells  []string
	Legend string // explains its fate; may be empty
	Rank   int    // of that fate, the best first
}

const (
	nodeColumn = 1
	fateColumn = 5
)

var columns = []string{"call", nodeColumn: "node", "command", "client was told", "entry", fateColumn: "its fate", "retry of", "by client"}

// PrintCalls prints the table of outcomes, a remark unless that is empty, and the legend. It calls each twice, so that the rows
// need not fit into memory. It returns the error of each or w.
func PrintCalls(w io.Writer, remark string, each func(add func(CallRow)) error) error {
	return printTable(w, columns, remark, each)
}

// PrintNarrowCalls is PrintCalls with only the columns from the node to the fate. The others have names to type.
func PrintNarrowCalls(w io.Writer, remark string, each func(add func(CallRow)) error) error {
	narrow := func(cells []string) []string { return cells[nodeColumn:min(len(cells), fateColumn+1)] }
	return printTable(w, narrow(columns), remark, func(add func(CallRow)) error {
		return each(func(r CallRow) {
			r.Cells = narrow(r.Cells)
			add(r)
		})
	})
}

func printTable(w io.Writer, header []string, remark string, each func(add func(CallRow)) error) error {
	tab, legend, empty := human.Table{Sparse: true}, map[int]string{}, remark == ""
	tab.Measure(header...)
	err := each(func(r CallRow) {
		tab.Measure(r.Cells...)
		if empty = false; r.Legend != "" {
			legend[r.Rank] = r.Legend
		}
	})
	if err != nil {
		return err
	}
	out := bufio.NewWriter(w)
	if empty {
		out.WriteString("no client has made a call\n")
		return out.Flush()
	}
	out.WriteString(tab.Line(header...))
	if err := each(func(r CallRow) { out.WriteString(tab.Line(r.Cells...)) }); err != nil {
		return err
	}
	if remark != "" {
		out.WriteString(remark + "\n")
	}
	for _, rank := range slices.Sorted(maps.Keys(legend)) {
		out.WriteString(legend[rank] + "\n")
	}
	return out.Flush()
}
