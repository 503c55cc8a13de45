package calls

import (
	"raftscope/recorder/strip/clip"
	"raftscope/recorder/wire"
)

// Strip returns the frame of a batch without users' data, and without compression. It takes what Decode takes, and fails like it.
// It drops the hashes of a test, and a join compares no texts. So each file can be stripped alone, and needs no secret.
func Strip(h wire.FrameHeader, payload []byte, limit clip.Limit) (frame []byte, err error) {
	b, err := Decode(h, payload, nil)
	if err != nil {
		return nil, err
	}
	var e Encoder
	b.State.Last.strip(limit)
	e.Begin(nil, &b.Head)
	e.Stop(b.Stop)
	for _, p := range b.Pauses {
		e.Pause(p)
	}
	for _, r := range b.Records {
		Add(&e, r.At, stripCall(r.Call, limit))
	}
	return e.Finish(b.Until), nil
}

func stripCall(call Call, limit clip.Limit) Call {
	switch c := call.(type) {
	case Store:
		for i := range c.Entries {
			c.Entries[i].strip(limit)
		}
	case Apply:
		for i := range c.Entries {
			c.Entries[i].strip(limit)
		}
	case Return:
		return Return{Index: c.Index}
	case Propose:
		c.Label = stripLabel(c.Label, limit)
		return c
	case Restore:
		c.Size = clip.Size(c.Size)
		return c
	case Done:
		c.Size, c.Err = clip.Size(c.Size), limit.Error(c.Err)
		return c
	case Send:
		c.Request.Size = clip.Size(c.Request.Size)
		return c
	case Receive:
		c.Request.Size = clip.Size(c.Request.Size)
		return c
	case Answer:
		c.Err = limit.Error(c.Err)
		return c
	case Line:
		c.Strip(limit)
		return c
	case Panic:
		c.Text = limit.Text(c.Text)
		return c
	case Reject:
		c.Err = limit.Text(c.Err)
		return c
	case Fail:
		c.Message = limit.Text(c.Message)
		return c
	case Mark:
		return Mark{limit.Mark(c.Text)}
	}
	return call
}

// Strip cuts what may be users' data from a line.
func (l *Line) Strip(limit clip.Limit) {
	for i, a := range l.Args {
		if !a.Server {
			l.Args[i].Value = limit.Argument(a.Key, a.Value)
		}
	}
	l.Message = limit.Error(l.Message)
}

func (e *Entry) strip(limit clip.Limit) {
	e.Label = stripLabel(e.Label, limit)
	e.Hash = 0
}

// stripLabel drops a label if nothing of it stays. Readers then show the size of the command.
func stripLabel(label string, limit clip.Limit) string {
	if limit == 0 {
		return ""
	}
	return limit.Text(label)
}
