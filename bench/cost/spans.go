package main

import (
	"context"

	"github.com/hashicorp/raft"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/trace"

	"raftscope/engine/internal/tap"
)

// This file makes a span wherever the recorder has an operation on the path of a write: for each StoreLogs, each Apply, and each
// AppendEntries on both sides. It leaves out heartbeats, elections and snapshots, and it does not link spans.

// NewRaft implements instrument.
func (s *spans) NewRaft(conf *raft.Config, fsm raft.FSM, logs raft.LogStore, stable raft.StableStore, snaps raft.SnapshotStore, t raft.Transport) (*raft.Raft, error) {
	go s.arrivals.Run(t.Consumer(), func(rpc raft.RPC) tap.Request {
		if req, ok := rpc.Command.(*raft.AppendEntriesRequest); ok {
			return received{s.startRequest("receive", string(req.ID), req)}
		}
		return nil
	})
	return raft.NewRaft(conf, tracedFSM{fsm, s}, tracedLogs{logs, s}, stable, snaps, tracedTransport{t.(*raft.NetworkTransport), s})
}

func (s *spans) start(name string, attributes ...attribute.KeyValue) trace.Span {
	_, span := s.tracer.Start(context.Background(), name, trace.WithAttributes(attributes...))
	return span
}

func number(key string, n uint64) attribute.KeyValue { return attribute.Int64(key, int64(n)) }

func (s *spans) startRequest(name, peer string, req *raft.AppendEntriesRequest) trace.Span {
	return s.start(name, attribute.String("peer", peer), number("term", req.Term), number("prev-index", req.PrevLogEntry),
		attribute.Int("entries", len(req.Entries)), number("commit", req.LeaderCommitIndex))
}

func endRequest(span trace.Span, response any, err error) {
	if r, ok := response.(*raft.AppendEntriesResponse); ok && err == nil {
		span.SetAttributes(attribute.Bool("success", r.Success), number("last-index", r.LastLog))
	}
	span.RecordError(err)
	span.End()
}

type tracedFSM struct {
	raft.FSM
	spans *spans
}

func (f tracedFSM) Apply(log *raft.Log) any {
	defer f.spans.start("apply", number("index", log.Index)).End()
	return f.FSM.Apply(log)
}

type tracedLogs struct {
	raft.LogStore
	spans *spans
}

func (l tracedLogs) StoreLogs(logs []*raft.Log) error {
	defer l.spans.start("store", number("term", logs[0].Term), number("index", logs[0].Index), attribute.Int("entries", len(logs))).End()
	return l.LogStore.StoreLogs(logs)
}

type received struct{ span trace.Span }

func (r received) Processing()                      { r.span.AddEvent("taken") }
func (r received) Answered(response any, err error) { endRequest(r.span, response, err) }

type tracedTransport struct {
	*raft.NetworkTransport
	spans *spans
}

func (t tracedTransport) Consumer() <-chan raft.RPC { return t.spans.arrivals.Consumer() }

func (t tracedTransport) AppendEntriesPipeline(id raft.ServerID, to raft.ServerAddress) (raft.AppendPipeline, error) {
	inner, err := t.NetworkTransport.AppendEntriesPipeline(id, to)
	if err != nil {
		return nil, err
	}
	p := &tracedPipeline{inner: inner, spans: t.spans, peer: string(id), sent: make(chan trace.Span, 16),
		out: make(chan raft.AppendFuture), quit: make(chan struct{})}
	go p.pass()
	return p, nil
}

type tracedPipeline struct {
	inner raft.AppendPipeline
	spans *spans
	peer  string
	sent  chan trace.Span // it has room for more than the transport has in flight
	out   chan raft.AppendFuture
	quit  chan struct{}
}

func (p *tracedPipeline) AppendEntries(req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	p.sent <- p.spans.startRequest("send", p.peer, req)
	return p.inner.AppendEntries(req, resp)
}

func (p *tracedPipeline) pass() {
	for {
		select {
		case future := <-p.inner.Consumer():
			endRequest(<-p.sent, future.Response(), future.Error())
			select {
			case p.out <- future:
			case <-p.quit:
				return
			}
		case <-p.quit:
			return
		}
	}
}

func (p *tracedPipeline) Consumer() <-chan raft.AppendFuture { return p.out }

func (p *tracedPipeline) Close() error {
	close(p.quit)
	return p.inner.Close()
}
