package record

import (
	"github.com/hashicorp/raft"

	"raftscope/engine/record/calls"
	"raftscope/engine/record/payload"
)

// This file has the commands and the answers, which only tests record.

// command returns the text of a command, or "".
func (r *Recorder) command(log *raft.Log) string {
	if r.payload == payload.Off || log.Type != raft.LogCommand {
		return ""
	}
	return payload.Command(log.Data)
}

// addContents gives an entry the text and the hash of its data. Equal configurations can differ in their bytes, so they get none.
func (r *Recorder) addContents(e *calls.Entry, log *raft.Log) {
	if r.payload != payload.Off && e.Type != calls.ConfigurationEntry {
		e.Label = r.command(log)
		e.Hash = payload.Hash(log.Index, log.Data)
	}
}

// responded records the state machine's response to an entry, and the error in it.
func (l *life) responded(e *calls.Entry, response any) {
	mode := l.recorder.payload
	failure := l.wholeOrLength(mode.ErrorIn(response))
	answer := calls.Return{Index: e.Index}
	if mode != payload.Off && e.Type == calls.CommandEntry {
		answer.Text, answer.Hash = mode.Answer(e.Index, response)
	}

	l.lock()
	defer l.unlock()
	if answer.Hash != 0 {
		add(l, answer)
	}
	if failure != "" {
		add(l, calls.Reject{Index: e.Index, Err: failure})
	}
}
