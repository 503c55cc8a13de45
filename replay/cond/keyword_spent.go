package cond

import (
	"strings"
	"time"

	"raftscope/replay/cond/words"
)

// The parts of a write's time, in the order in which it gets there.
const (
	Execute      = "execute"
	Queue        = "queue"
	LeaderDisk   = "leader-disk"
	Quorum       = "quorum"
	Network      = "network"
	FollowerDisk = "follower-disk"
	FSM          = "fsm"
)

// Spent compares how long a write has spent in a part of its time, up to now or to its answer. It never holds for other machines.
type Spent struct {
	Machine Ref
	Part    string // required, like Network
	Op      Op
	Time    time.Duration
}

// String returns the condition as text.
func (c Spent) String() string {
	return join("spent", c.Machine.String(), c.Part, c.Op.String(), strings.Replace(c.Time.String(), "µs", "us", 1))
}

func (Spent) isCond() {}

// SpentParts returns the possible parts of Spent, with explanations.
func SpentParts() []words.Choice {
	return []words.Choice{
		{Text: Execute, Doc: "the leader executes the command"},
		{Text: Queue, Doc: "the write waits until raft takes it, on the leader or the follower"},
		{Text: LeaderDisk, Doc: "the leader's disk stores the entry"},
		{Text: Quorum, Doc: "the leader waits to send, to retry, or for a majority"},
		{Text: Network, Doc: "the message to the follower that completes the majority, and its response"},
		{Text: FollowerDisk, Doc: "the disk of this follower stores the entry"},
		{Text: FSM, Doc: "the leader applies the entry, and answers"},
	}
}

// spent reads OPERATION PART OP DURATION after "spent".
func (p *conditionParser) spent() (Cond, error) {
	m, err := p.ref()
	if err != nil {
		return nil, err
	}
	part, err := p.Choose("", SpentParts())
	if err != nil {
		return nil, err
	}
	op, err := p.op()
	if err != nil {
		return nil, err
	}
	d, err := p.duration(0, "a duration, like 10ms")
	return Spent{Machine: m, Part: part, Op: op, Time: d}, err
}
