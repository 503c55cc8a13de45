package window

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"slices"

	"raftscope/recorder"
	"raftscope/recorder/wire"
	"raftscope/replay"
	"raftscope/replay/keyframe"
	"raftscope/replay/window/overview"
	"raftscope/sm/catalog"
)

// Lender passes a request to Lend, in a process of the same program that has the same run.
type Lender func(request []byte) (answer []byte, err error)

// lendTopic is the first byte of a request. Two positions follow.
type lendTopic byte

const (
	aboutEvents   lendTopic = iota // those between the positions, as a stream
	aboutKeyframe                  // that at the first position
	aboutStart                     // sections: that keyframe, a lentPast, and the parts of the rules at the second position
)

const requestBytes = 1 + 8 + 8

func (l Lender) ask(about lendTopic, from, to int) ([]byte, error) {
	request := binary.BigEndian.AppendUint64([]byte{byte(about)}, uint64(from))
	return l(binary.BigEndian.AppendUint64(request, uint64(to)))
}

// lentPast is what an appender knows of the events that it skips.
type lentPast struct {
	Windows  []Summary
	Findings []keyframe.Finding
}

var (
	errRequest    = errors.New("the request for the past of the run is malformed")
	errNoKeyframe = errors.New("the run has no keyframe at that event")
)

// Lend answers a request of Appender.Skip, or a later one of that appender, from the run of a timeline. It costs about as much as
// Branch, and fails like that.
func Lend(ctx context.Context, t *replay.Timeline, request []byte) ([]byte, error) {
	if len(request) != requestBytes {
		return nil, errRequest
	}
	from := binary.BigEndian.Uint64(request[1:])
	to := binary.BigEndian.Uint64(request[9:])
	if from > to || to > uint64(t.Events()) {
		return nil, errRequest
	}

	switch lendTopic(request[0]) {
	case aboutEvents:
		return lendEvents(ctx, t.At(int(to)), int(from))
	case aboutKeyframe:
		return lendKeyframe(ctx, t.At(int(from)))
	case aboutStart:
		return lendStart(ctx, t.At(int(from)), t.At(int(to)))
	}
	return nil, errRequest
}

func lendEvents(ctx context.Context, end replay.View, from int) ([]byte, error) {
	var stream bytes.Buffer
	enc := recorder.NewEncoder(&stream)
	err := cmp.Or(enc.WriteHeader(recorder.Header{}), Events(ctx, end, from, enc.WriteEvents))
	return stream.Bytes(), err
}

func lendKeyframe(ctx context.Context, v replay.View) ([]byte, error) {
	s := RunOf(v.Timeline()).currentState()
	if n := s.windowAt(v.Events()); n > 0 && s.windows[n-1].To.Events == v.Events() {
		return s.index.payload(wire.FrameKeyframe, n-1)
	}
	_, payload, err := branchWithKeyframe(ctx, v)
	return payload, err
}

// branchWithKeyframe returns a branch at a moment, and the payload of a keyframe there.
func branchWithKeyframe(ctx context.Context, v replay.View) (*Appender, []byte, error) {
	b, err := Branch(ctx, v, BranchOptions{Branches: true, Kinds: catalog.Specs()})
	if err != nil {
		return nil, nil, err
	}
	k, ok := b.now.Keyframe()
	if !ok {
		return nil, nil, errNoKeyframe
	}
	payload, err := encodeKeyframe(k)
	return b, payload, err
}

func lendStart(ctx context.Context, begins, takesOver replay.View) ([]byte, error) {
	b, payload, err := branchWithKeyframe(ctx, begins)
	if err != nil {
		return nil, err
	}
	past := lentPast{Windows: b.bareWindows()}

	t := b.now
	if err := Events(ctx, takesOver, begins.Events(), t.AppendPart); err != nil {
		return nil, err
	}
	t.EndInstant()
	past.Findings = t.Findings()

	facts, err := json.Marshal(past)
	rules := t.SaveRules()
	var answer []byte
	for _, section := range append([][]byte{payload, facts, rules.Data}, rules.Blobs...) {
		answer = binary.AppendUvarint(answer, uint64(len(section)))
		answer = append(answer, section...)
	}
	return answer, err
}

// bareWindows returns the summaries of all events so far, with only what is needed to find old machines.
func (r *Appender) bareWindows() []Summary {
	all := slices.Clone(r.run.Windows())
	for _, w := range r.waiting {
		all = append(all, w.summary)
	}
	all = append(all, summarize(r.closed, r.now.At(r.now.Events()), false))

	for i := range all {
		all[i].Commands = nil
		all[i].Findings = nil
		all[i].Overview = overview.Digest{}
	}
	return all
}
