package cluster

import (
	"bytes"
	"fmt"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"raftscope/engine/app"
	"raftscope/engine/app/oneserver"
	"raftscope/engine/internal/peek"
	"raftscope/engine/internal/runtimeseed"
	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

// handlerCall is a client's call that goes to a handler of App.Serve.
type handlerCall struct {
	*call
	label  string // in quotes
	record *oneserver.Call

	forwarded, responses atomic.Int32 // requests to other nodes, and what has come back

	mu       sync.Mutex
	over     bool // the client has its answer, so what the call's goroutines still do is their own
	proposed bool // its machine is in that state
	entries  int  // commands that raft has taken
	wrote    bool // one of them is applied
}

// handlerResponse is what a handler has returned.
type handlerResponse struct {
	answer   any
	err      error
	verified *verifyCall // during the call, so the answer may rely on it; or nil
}

// serve passes a request to the node's handler, and checks the answer.
func (c *call) serve(request []byte) {
	l, w := c.life, c.life.world
	who, began := runtimeseed.Name("call", strconv.Itoa(c.n)), time.Now()
	s := &handlerCall{call: c, label: quotedLabel(w.service.app, request)}
	s.record = w.service.history.Begin(oneserver.Request{
		Data: request, Release: l.release,
		Seed: func() { w.chance.SeedAt(who, began) }, // calls at one instant must not draw the same ID
	}, l.server.applied.Load())

	calm := l.server.calmReign()
	r := l.server.handle(s, request)
	s.mu.Lock()
	s.over = true
	s.mu.Unlock()
	var fields app.State
	if r.err == nil {
		if fields, r.err = w.service.app.AnswerOf(r.answer); r.err != nil {
			l.blameApp(catalog.RuleHandlerReturns, r.err.Error())
		}
	}
	if r.err != nil {
		s.failWith(r.err, calm)
		return
	}
	l.server.failing.forget(request)
	check := s.record.Returns(fields)
	w.rememberAnswer(request, r.answer)
	c.succeed(catalog.ExecDone, func() {
		if s.wrote {
			c.machine.AttrText(catalog.AttrStored, catalog.StoredYes)
		}
		if fields.Len() > 0 {
			c.machine.AttrText(catalog.AttrResult, fields.String())
		}
	})
	// The check takes nanoseconds, unless the handler sleeps. Clients go on meanwhile, but `wait` waits for it.
	c.request.respond(nil)
	s.show(check(), r.verified)
	c.request.end()
}

func (s *handlerCall) show(v oneserver.Verdict, verified *verifyCall) {
	switch {
	case v.Wrong != nil:
		s.showVerification(verified)
		sentence := v.Wrong.Sentence(s.label + " on " + s.life.node.name)
		showBroken(s.machine, catalog.RuleOneServer, sentence)
	case v.NoStart != nil:
		showBroken(s.machine, v.NoStart.Rule, v.NoStart.Error())
	case v.Cause != nil:
		s.machine.AttrText(catalog.AttrUnchecked, fmt.Sprintf("%s: %q", v.Unchecked, human.Clip(v.Cause.Error(), 200)))
	case v.Unchecked != "":
		s.machine.AttrText(catalog.AttrUnchecked, string(v.Unchecked))
	default:
		s.machine.Attr(catalog.AttrChecked, 1)
	}
}

// showVerification adds what the call's own goroutines have not shown. Raft's known bugs in VerifyLeader may explain a wrong answer.
func (s *handlerCall) showVerification(v *verifyCall) {
	if v == nil || s.path != "" {
		return
	}
	s.machine.AttrText(catalog.AttrPath, catalog.PathVerify)
	if v.node != s.life.node.name {
		s.machine.AttrText(catalog.AttrForwarded, v.node)
	}
}

// stored says what a client can know about its write after an error.
func (s *handlerCall) stored(err error) string {
	if s.entries > 0 || !isRefusal(err) {
		return catalog.StoredUnknown
	}
	return catalog.StoredNever
}

// propose moves the call's machine on, at its first Apply.
func (s *handlerCall) propose() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.proposed {
		s.proposed = true
		s.machine.Move(catalog.ExecExecuted)
		s.machine.Move(catalog.ExecProposed)
	}
}

// isOpen reports whether the client still waits. The call may be nil.
func (s *handlerCall) isOpen() bool {
	if s == nil {
		return false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return !s.over
}

// forwards shows that the call goes to another node.
func (s *handlerCall) forwards(to *node) {
	if s.isOpen() {
		s.forwarded.Add(1)
		s.machine.AttrText(catalog.AttrForwarded, to.name)
	}
}

// handle runs the handler. That has a goroutine of its own, because raft may never answer after a crash. c is nil for a
// request that another goroutine of the app has forwarded.
func (s *server) handle(c *handlerCall, request []byte) handlerResponse {
	l, lost := s.life, handlerResponse{err: errConnection}
	select {
	case <-s.ready:
	case <-l.dead:
	}
	if l.awake(); l.isDead() {
		return lost
	}
	returned, began := make(chan handlerResponse, 1), time.Now()
	go func() {
		r := lost // after a panic or runtime.Goexit
		defer func() { returned <- r }()
		defer s.returns.Add(1)
		defer s.enter(c)()
		if c == nil {
			l.world.seedApp(l.node)
		} else {
			c.record.Reaches(s.applied.Load())
			c.record.Seed()
		}
		peek.TakeMetrics()
		_ = app.Recover("the handler", func() { r.answer, r.err = s.handler(bytes.Clone(request)) }, s.blamePanic)
	}()
	var r handlerResponse
	select {
	case r = <-returned:
	case <-l.dead:
	}
	if l.awake(); l.isDead() {
		return lost
	}
	s.settle(c, r.err)
	r.verified = s.verifiedSince(began)
	return r
}
