package pane

import (
	"context"

	"raftscope/internal/explain/pages"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

// TransactionFinder finds the transaction of an opened store call in the background.
type TransactionFinder struct {
	pages.Repeater

	of     transactionKey
	result pages.Result // for that, final or not
}

// transactionKey is what a result depends on.
type transactionKey struct {
	run    *window.Run
	op     sm.ID
	events int // of the moment, while the operation is in flight
}

func pagesAt(v replay.View, op replay.MachineView) transactionKey {
	of := transactionKey{run: window.RunOf(v.Timeline()), op: op.ID()}
	if op.Open() {
		of.events = v.Events()
	}
	return of
}

func (of transactionKey) isSameOperation(other transactionKey) bool {
	return of.run == other.run && of.op == other.op
}

// Known returns what is known about a store call so far. It never waits.
func (p *TransactionFinder) Known(v replay.View, op replay.MachineView) pages.Result {
	if obstacle := p.Obstacle(v, op); obstacle != 0 {
		return pages.Result{Obstacle: obstacle}
	}

	// A step rarely changes the result, so the rows stay until that is checked. But a failure can cut a write short.
	of := pagesAt(v, op)
	if of == p.of || of.isSameOperation(p.of) && !op.Failed() {
		return p.result
	}
	return pages.Result{}
}

// Toward returns the next step to the transaction of a store call.
func (p *TransactionFinder) Toward(v replay.View, op replay.MachineView) ScanStep {
	of := pagesAt(v, op)
	if of == p.of && p.result.IsFinal() {
		return ScanStep{}
	}

	isFar := !of.isSameOperation(p.of) || !p.result.IsFinal()
	return ScanStep{Of: p, Loads: isFar, Run: func(ctx context.Context) func() error {
		result, err := p.Advance(ctx, v, op)
		return func() error {
			p.of = of
			p.result = result
			return err
		}
	}}
}

// ShowsPages reports whether the subject is a store call that probably has a transaction.
func (s *Scene) ShowsPages() bool {
	op := s.View.Machine(s.Subject)
	return s.Pages != nil && pages.IsStoreCall(op) && s.Pages.Obstacle(s.View, op) == 0
}
