package replay

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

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

// noteClient follows the notes about clients in the background.
func (t *Timeline) noteClient(e *sm.Event, at uint32) {
	c, ok := catalog.ParseClient(e.Text)
	if _, done := catalog.ParseClientDone(e.Text); !ok && !done {
		return
	}
	now, _ := t.running.last()
	if ok && c.Starts {
		set(&t.running, at, now.value+1)
	} else {
		set(&t.running, at, max(0, now.value-1))
	}
}

// RunningClients returns how many clients in the background have neither stopped nor made all their calls.
func (v View) RunningClients() int { return stepAt(&v.t.running, v.n) }

// Clients returns the tallies of all clients in the background, by number.
func (v View) Clients() []ClientTally {
	byClient := map[int]*ClientTally{}
	for _, kind := range clientKinds {
		for _, m := range v.ByKind(kind) {
			v.tally(v.Of(m), byClient)
		}
	}
	var all []ClientTally
	for _, c := range byClient {
		all = append(all, *c)
	}
	slices.SortFunc(all, func(a, b ClientTally) int { return cmp.Compare(a.Client, b.Client) })
	return all
}

func (v View) tally(m MachineView, byClient map[int]*ClientTally) {
	n := m.client()
	if n == 0 {
		return
	}
	c := byClient[n]
	if c == nil {
		c = &ClientTally{Client: n}
		byClient[n] = c
	}
	if m.retried(false).Known() {
		c.Retried++
	} else {
		c.Calls++
	}
	if m.retried(true).Known() {
		return // the answer to its retry counts
	}
	_, again := m.Attr(catalog.AttrRetry)
	switch o := v.outcome(m); {
	case again || !o.Answered:
		c.Open++
		if o.Never {
			c.Never++
		}
	case o.Told == catalog.ToldOK:
		c.OK++
	default:
		c.Errors++
	}
}

// Doubtful returns the writes that were applied more than once, and those that were applied
// although the client's last answer was an error. Each write is the list of its applied attempts.
func (v View) Doubtful() (twice, untold [][]*Machine) {
	for _, m := range v.ByKind(catalog.Exec) {
		first := v.Of(m)
		if first.retried(false).Known() {
			continue
		}
		var applied []*Machine
		told := ""
		for try := first; try.Known(); try = try.retried(true) {
			o := v.outcome(try)
			told = o.Told
			if o.Fate == FateApplied {
				applied = append(applied, try.Machine)
			}
		}
		switch {
		case len(applied) > 1:
			twice = append(twice, applied)
		case len(applied) == 1 && told != "" && told != catalog.ToldOK:
			untold = append(untold, applied)
		}
	}
	return twice, untold
}

// listedMax is how many writes of a group ClientsText names.
const listedMax = 5

// ClientsText prints a line for each client in the background. If there are any, or if somebody
// retried a write, it also lists the writes that Doubtful returns. It returns w's error.
func (v View) ClientsText(w io.Writer) error {
	var b strings.Builder
	clients := v.Clients()
	for _, c := range clients {
		fmt.Fprintf(&b, "client %d: %d calls, %d ok, %d errors, %d made again, %d still open", c.Client, c.Calls, c.OK, c.Errors, c.Retried, c.Open-c.Never)
		if c.Never > 0 {
			fmt.Fprintf(&b, ", %d never answered", c.Never)
		}
		b.WriteByte('\n')
	}
	if len(clients) > 0 || v.anyRetried() {
		twice, untold := v.Doubtful()
		writesText(&b, twice, "applied twice", "applied more than once")
		writesText(&b, untold, "applied though its client was told an error", "applied though their clients were told an error")
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func (v View) anyRetried() bool {
	return slices.ContainsFunc(v.ByKind(catalog.Exec), func(m *Machine) bool { return v.Of(m).retried(false).Known() })
}

// writesText prints a line about a group of writes. The word one is for a single write, several
// for more.
func writesText(b *strings.Builder, all [][]*Machine, one, several string) {
	if len(all) == 0 {
		return
	}
	if len(all) == 1 && len(all[0]) <= 2 {
		fmt.Fprintf(b, "1 write was %s: ", one)
	} else if len(all) == 1 {
		fmt.Fprintf(b, "1 write was %s: ", several)
	} else {
		fmt.Fprintf(b, "%d writes were %s: ", len(all), several)
	}
	var names []string
	for _, attempts := range all[:min(len(all), listedMax)] {
		names = append(names, attemptNames(attempts))
	}
	if len(all) > listedMax {
		names = append(names, fmt.Sprintf("and %d more", len(all)-listedMax))
	}
	fmt.Fprintln(b, strings.Join(names, "; "))
}

// attemptNames names the attempts of a write: exec#57 and its retry exec#63.
func attemptNames(attempts []*Machine) string {
	first, retries := attempts[0].Name(), []string{}
	for _, m := range attempts[1:] {
		retries = append(retries, m.Name())
	}
	switch len(retries) {
	case 0:
		return first
	case 1:
		return first + " and its retry " + retries[0]
	}
	return first + " and its retries " + strings.Join(retries, ", ")
}
