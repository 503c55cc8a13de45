package serverlog

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

// writer writes the logs of a cluster of s1, s2 and s3.
type writer struct {
	now    time.Time
	leader int
	term   int
	index  int
	random *rand.Rand
	lines  []written
}

type written struct {
	server int
	text   string
}

// newWriter begins with an election.
func newWriter(seed uint64) *writer {
	w := &writer{now: time.Date(2025, 3, 9, 0, 0, 0, 0, time.UTC), term: 1, index: 1, random: rand.New(rand.NewPCG(seed, 0))}
	for s := range 3 {
		w.start(s + 1)
	}
	w.campaign(1)
	w.win(1)
	return w
}

func (w *writer) wait(d time.Duration) { w.now = w.now.Add(d) }

// say writes "LEVEL message".
func (w *writer) say(server int, format string, args ...any) {
	w.wait(time.Millisecond)
	level, message, _ := strings.Cut(fmt.Sprintf(format, args...), " ")
	w.lines = append(w.lines, written{server, fmt.Sprintf("%s [%s] raft: %s\n", w.now.Format("2006-01-02T15:04:05.000Z"), level, message)})
}

// followers returns the two servers that do not lead.
func (w *writer) followers() (a, b int) { return w.leader%3 + 1, (w.leader+1)%3 + 1 }

func voter(s int) string { return fmt.Sprintf(`"{Voter s%d s%[1]d:8300}"`, s) }

const threeVoters = "{Suffrage:Voter ID:s1 Address:s1:8300} {Suffrage:Voter ID:s2 Address:s2:8300} {Suffrage:Voter ID:s3 Address:s3:8300}"

func (w *writer) start(s int) {
	w.say(s, `INFO initial configuration: index=1 servers="[%s]"`, threeVoters)
	w.follow(s)
}

func (w *writer) follow(s int) {
	w.say(s, `INFO entering follower state: follower="Node at s%d:8300 [Follower]" leader-address= leader-id=`, s)
}

func (w *writer) timeOut(s int) {
	w.say(s, "WARN heartbeat timeout reached, starting election: last-leader-addr=s%d:8300 last-leader-id=s%[1]d", w.leader)
}

func (w *writer) campaign(s int) {
	w.term++
	w.say(s, `INFO entering candidate state: node="Node at s%d:8300 [Candidate]" term=%d`, s, w.term)
}

func (w *writer) win(s int) {
	w.leader = s
	w.say(s, "INFO election won: term=%d tally=2", w.term)
	w.say(s, `INFO entering leader state: leader="Node at s%d:8300 [Leader]"`, s)
	a, b := w.followers()
	w.say(s, "INFO pipelining replication: peer=%s", voter(a))
	w.say(s, "INFO pipelining replication: peer=%s", voter(b))
}

func (w *writer) loseLease() {
	a, b := w.followers()
	w.say(w.leader, "WARN failed to contact: server-id=s%d time=501ms", a)
	w.say(w.leader, "WARN failed to contact: server-id=s%d time=503ms", b)
	w.say(w.leader, "WARN failed to contact quorum of nodes, stepping down")
	w.follow(w.leader)
}

func (w *writer) failVote(from, to int, err string) {
	w.say(from, "ERROR failed to make requestVote RPC: target=%s error=%q term=%d", voter(to), err, w.term)
}

// routines are what healthy clusters log.
var routines = map[string]func(w *writer){
	"transfers": func(w *writer) {
		old := w.leader
		next, _ := w.followers()
		w.campaign(next)
		w.follow(old)
		w.win(next)
	},
	"snapshots": func(w *writer) {
		w.index += 8192
		for s := range 3 {
			w.say(s+1, "INFO starting snapshot up to: index=%d", w.index)
			w.say(s+1, "INFO snapshot complete up to: index=%d", w.index)
		}
	},
	"restarts": func(w *writer) {
		s, _ := w.followers()
		w.start(s)
		w.say(w.leader, "INFO pipelining replication: peer=%s", voter(s))
	},
	"members": func(w *writer) {
		const change = `INFO updating configuration: command=%s server-id=s4 server-addr=s4:8300 servers="[%s]"`
		w.say(w.leader, change, "AddNonvoter", threeVoters+" {Suffrage:Nonvoter ID:s4 Address:s4:8300}")
		w.say(w.leader, "INFO added peer, starting replication: peer=s4")
		w.say(w.leader, change, "RemoveServer", threeVoters)
	},
}

// troubles are incidents of n rounds, after which the cluster is healthy again.
var troubles = map[string]func(w *writer, n int){
	"lease": func(w *writer, n int) {
		for range n {
			next, _ := w.followers()
			w.loseLease()
			w.wait(time.Second)
			w.timeOut(next)
			w.campaign(next)
			w.win(next)
			w.wait(5 * time.Second)
		}
	},
	"no leader": func(w *writer, n int) {
		a, b := w.followers()
		w.loseLease()
		w.timeOut(a)
		for range n {
			w.campaign(a)
			w.failVote(a, b, "connection refused")
			w.wait(2 * time.Second)
			w.say(a, "WARN Election timeout reached, restarting election")
		}
		w.campaign(a)
		w.win(a)
	},
	"alone": func(w *writer, n int) {
		a, _ := w.followers()
		w.timeOut(a)
		for range n {
			w.campaign(a)
			w.term--
			w.say(w.leader, "WARN rejecting pre-vote request since we have a leader: from=s%d:8300 leader=s%d:8300", a, w.leader)
			w.say(w.leader, `ERROR failed to heartbeat to: peer=s%d:8300 error="i/o timeout"`, a)
			w.wait(2 * time.Second)
			w.say(a, "WARN Election timeout reached, restarting election")
		}
		w.say(a, `INFO entering follower state: follower="Node at s%d:8300 [Follower]" leader-address=s%d:8300`, a, w.leader)
		w.say(w.leader, "INFO pipelining replication: peer=%s", voter(a))
	},
	"two winners": func(w *writer, _ int) {
		a, b := w.followers()
		old := w.leader
		w.campaign(a)
		w.term--
		w.campaign(b)
		w.follow(old)
		w.win(a)
		w.win(b)
		w.wait(time.Second)
		w.say(a, "ERROR peer has newer term, stopping replication: peer=%s", voter(old))
		w.follow(a)
	},
	"newer term": func(w *writer, _ int) {
		a, _ := w.followers()
		w.say(w.leader, "ERROR peer has newer term, stopping replication: peer=%s", voter(a))
		w.follow(w.leader)
		w.timeOut(a)
		w.campaign(a)
		w.win(a)
	},
	"disk": func(w *writer, n int) {
		a, _ := w.followers()
		for range n {
			w.say(a, `ERROR failed to append to logs: error="no space left on device"`)
			w.wait(40 * time.Second)
		}
	},
	"unreachable": func(w *writer, n int) {
		a, _ := w.followers()
		for range n {
			w.say(w.leader, `ERROR failed to appendEntries to: peer=%s error="no route to host"`, voter(a))
			w.wait(35 * time.Second)
		}
		w.say(w.leader, "INFO pipelining replication: peer=%s", voter(a))
	},
	"crash loop": func(w *writer, n int) {
		a, _ := w.followers()
		for range n {
			w.start(a)
			w.wait(10 * time.Second)
		}
	},
	"panics": func(w *writer, n int) {
		a, _ := w.followers()
		for range n {
			w.lines = append(w.lines, written{a, w.now.Format("2006-01-02T15:04:05.000Z") + " panic: log not found\n"})
			w.wait(6 * time.Minute)
			w.start(a)
		}
	},
	"snapshot loop": func(w *writer, n int) {
		a, _ := w.followers()
		for range n {
			w.say(w.leader, "INFO installing snapshot on: peer=s%d id=%d-%d-1 size=9", a, w.term, w.index)
			w.wait(20 * time.Second)
			w.say(a, "INFO Installed remote snapshot")
		}
		w.say(w.leader, "INFO pipelining replication: peer=%s", voter(a))
	},
	"silent leader": func(w *writer, n int) {
		a, _ := w.followers()
		for range n {
			w.timeOut(a)
			w.campaign(a)
			w.term--
			w.say(a, `INFO entering follower state: follower="Node at s%d:8300 [Follower]" leader-address=s%d:8300`, a, w.leader)
			w.wait(time.Minute)
		}
	},
}

// routine repeats a routine, with some minutes around each time.
func (w *writer) routine(name string, n int) {
	for range n {
		w.wait(11*time.Minute + time.Duration(w.random.IntN(120_000))*time.Millisecond)
		routines[name](w)
	}
	w.wait(11 * time.Minute)
}

// textOf returns the lines of a server, or those of all with their names before them.
func (w *writer) textOf(server int) (lines []string) {
	for _, l := range w.lines {
		if server == 0 {
			lines = append(lines, fmt.Sprintf("s%d | %s", l.server, l.text))
		} else if l.server == server {
			lines = append(lines, l.text)
		}
	}
	return lines
}

// layouts are the ways in which logs are saved. They return what readFiles takes.
var layouts = map[string]func(w *writer) []string{
	"one file": func(w *writer) []string { return []string{"all.log", strings.Join(w.textOf(0), "")} },
	"newest first": func(w *writer) []string {
		lines := w.textOf(0)
		slices.Reverse(lines)
		return []string{"all.log", strings.Join(lines, "")}
	},
	"concatenated": func(w *writer) []string {
		lines := slices.Clone(w.lines)
		slices.SortStableFunc(lines, func(a, b written) int { return cmp.Compare(a.server, b.server) })
		var b strings.Builder
		for _, l := range lines {
			b.WriteString(l.text)
		}
		return []string{"all.log", b.String()}
	},
	"rotated": func(w *writer) (files []string) {
		for s := 1; s <= 3; s++ {
			lines := w.textOf(s)
			files = append(files, fmt.Sprintf("s%d.log", s), strings.Join(lines[len(lines)/2:], ""),
				fmt.Sprintf("s%d.log.1.gz", s), zipped(strings.Join(lines[:len(lines)/2], "")))
		}
		return files
	},
}
