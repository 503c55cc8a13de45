package cond

// CommitTerm compares the term of the newest entry that a running node knows to be committed. It is 0 if there is none.
// Once "commit-term > 2" holds, each entry of term 2 is either committed or lost.
type CommitTerm struct {
	Op Op
	N  uint64
}

func (CommitTerm) isCond() {}

// String returns the condition as text.
func (c CommitTerm) String() string { return join("commit-term", c.Op.String(), decimal(c.N)) }

// commitTerm reads OP NUMBER after "commit-term".
func (p *conditionParser) commitTerm() (Cond, error) {
	op, n, err := p.comparison()
	return CommitTerm{Op: op, N: n}, err
}
