package oneserver

import (
	"errors"
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/sm/catalog"
)

// imageBytesMax is the memory for the snapshots of a model.
const imageBytesMax = 128 << 20

var errFull = errors.New(string(TooLong))

// modelState is a state of the model. Equal snapshots share one image.
type modelState struct {
	snapshot []byte      // nil for a new state machine
	tail     []*raft.Log // to apply on top, because the state machine has refused a snapshot
	outcomes map[string]serverOutcome
}

// stateModel computes the states of one release of the app.
type stateModel struct {
	spares  *app.SpareFactory
	release app.Release
	garbage func(bytes int64)

	empty  *modelState
	images map[string]*modelState // by their snapshots
	bytes  int

	warm   *app.Spare // most states follow from the last one, so that is kept
	warmAt *modelState
}

// load returns a new state machine with a state.
func (m *stateModel) load(im *modelState) (*app.Spare, error) {
	s, err := m.spares.New(m.release)
	if err != nil {
		return nil, &StartError{catalog.RuleFSMReturns, err}
	}
	if im.snapshot != nil {
		err = restore(s, im.snapshot)
	}
	for i := 0; err == nil && i < len(im.tail); i++ {
		_, err = s.Apply(im.tail[i])
	}
	if m.garbage(8 * int64(len(im.snapshot))); err != nil {
		s.Discard()
		return nil, err
	}
	return s, nil
}

func restore(s *app.Spare, snapshot []byte) error {
	err := s.Restore(snapshot)
	if p, panicked := errors.AsType[*app.Panic](err); panicked {
		return &StartError{string(p.Rule()), p}
	}
	if err != nil {
		return &StartError{catalog.RuleSnapshotRestores, fmt.Errorf("its Restore fails on a snapshot of %d bytes: %w", len(snapshot), err)}
	}
	return nil
}

// after returns the state that an entry leads to.
func (m *stateModel) after(from *modelState, entry *raft.Log) (_ *modelState, err error) {
	if m.bytes > imageBytesMax {
		return nil, errFull
	}
	if m.warmAt != from {
		if m.warm != nil {
			m.warm.Discard()
		}
		m.warmAt = nil
		if m.warm, err = m.load(from); err != nil {
			return nil, err
		}
	}
	m.warmAt = nil
	if _, err := m.warm.Apply(entry); err != nil {
		return nil, err
	}
	data, err := m.warm.Save()
	if _, panicked := errors.AsType[*app.Panic](err); panicked {
		return nil, err
	}
	m.garbage(4 * int64(len(data)))
	if err != nil {
		m.warmAt = &modelState{snapshot: from.snapshot, tail: append(slices.Clip(from.tail), entry)}
		m.bytes += 8 * len(m.warmAt.tail)
	} else if m.warmAt = m.images[string(data)]; m.warmAt == nil {
		m.warmAt = &modelState{snapshot: append([]byte{}, data...)}
		m.images[string(data)], m.bytes = m.warmAt, m.bytes+2*len(data)
	}
	return m.warmAt, nil
}
