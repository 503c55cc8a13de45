package cond

// CanWin holds if the logs and configurations let a node win the next election, once all nodes run and reach each other. It does
// not hold if the log of a voter is unknown.
type CanWin struct {
	Node string // required
}

// String returns the condition as text.
func (c CanWin) String() string { return join("can-win", c.Node) }

// Safe holds if every future leader is known to have an entry, or the entry of a write. That can be before its commit.
type Safe struct {
	Machine Ref // may also name a forged entry of a node that has not started
}

// String returns the condition as text.
func (c Safe) String() string { return join("safe", c.Machine.String()) }

func (CanWin) isCond() {}
func (Safe) isCond()   {}

// canWin reads NODE after "can-win".
func (p *conditionParser) canWin() (Cond, error) {
	node, err := p.scope.ReadNode(p.Cursor, "")
	return CanWin{Node: node}, err
}

// safe reads OPERATION after "safe".
func (p *conditionParser) safe() (Cond, error) {
	m, err := p.ref()
	return Safe{Machine: m}, err
}
