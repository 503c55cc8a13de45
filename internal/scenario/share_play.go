package scenario

import (
	"context"
	"errors"
	"fmt"

	"raftscope/engine"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const (
	// eventsMax bounds the memory for a story. Two short commands can ask for billions of events.
	eventsMax = 1_000_000
	// bytesMax bounds its files, which are in memory too. It counts each byte that is sent or stored.
	bytesMax = 1 << 30
)

var errTooLong = fmt.Errorf("the share token gives more than %d events, or moves more than %d GiB. Ask for the recording instead", eventsMax, bytesMax>>30)

// Play returns a session at the shared moment. If the commands give other events than the sender had, it
// returns both the session and engine.ErrDiverged. With any other error, the session
// is nil. opt.Out only gets the events of the returned session.
//
// A short line can take hours to run. When ctx ends, Play returns at once.
func (s *SharedRun) Play(ctx context.Context, opt engine.SessionOptions) (*engine.Session, error) {
	for try := 1; ; try++ {
		session, same, err := s.try(ctx, opt)
		if err != nil {
			return nil, err
		}
		if !same && try < engine.TriesMax {
			if err := session.Close(); err != nil {
				return nil, err
			}
			continue
		}
		if opt.Out != nil {
			if err := session.Record(ctx, opt.Out); err != nil {
				return nil, errors.Join(err, session.Close())
			}
		}
		if !same {
			return session, engine.ErrDiverged
		}
		return session, nil
	}
}

// try runs the commands once. same says whether they gave the sender's events.
func (s *SharedRun) try(ctx context.Context, opt engine.SessionOptions) (session *engine.Session, same bool, err error) {
	sum := &prefixDigester{covers: s.events}
	opt.Out = sum
	if session, err = engine.Start(s.Cluster, opt); err != nil {
		return nil, false, err
	}
	stop := context.AfterFunc(ctx, session.Kill)
	err = s.run(session)
	if !stop() {
		err = ctx.Err()
	}
	if err != nil {
		return nil, false, errors.Join(err, session.Close())
	}
	sum.over = true
	return session, sum.seen >= s.events && uint32(sum.digest) == s.digest, nil
}

// run sends the commands. Some may fail, as they did for the sender.
func (s *SharedRun) run(session *engine.Session) (err error) {
	for _, c := range s.commands {
		for range c.times {
			if c.cut == (interruptPoint{}) {
				err = session.Do(c.Command)
			} else {
				err = session.DoUntil(c.Command, engine.Moment{At: session.Now() + c.cut.after, Events: session.Timeline().Events() + c.cut.events})
			}
			if err != nil && !errors.Is(err, engine.ErrInterrupted) && !errors.As(err, new(*engine.CommandError)) {
				return err
			}
		}
	}
	return nil
}

// prefixDigester computes the digest of the first events of a run. There can be a few more, if the sender's
// recording was cut off in the middle of an instant.
type prefixDigester struct {
	covers, seen int
	bytes        int64
	digest       sm.Digest
	over         bool // the story has ended, so the user may make as many events as they like
}

// Take implements sm.Sink. It ends a story that gives too many events.
func (d *prefixDigester) Take(events []sm.Event) error {
	for i := range events {
		if e := &events[i]; e.Type == sm.Attributed && e.Key == catalog.AttrBytes {
			d.bytes += e.Num
		} else if e.Type == sm.Attributed && e.Key == catalog.AttrModeled {
			d.bytes -= e.Num
		}
	}
	for i := range min(len(events), d.covers-d.seen) {
		d.digest.Add(&events[i])
	}
	d.seen += len(events)
	if (d.seen > eventsMax || d.bytes > bytesMax) && !d.over {
		return errTooLong
	}
	return nil
}
