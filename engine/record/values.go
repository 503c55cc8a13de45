package record

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
	"raftscope/engine/record/calls"
	"raftscope/recorder/strip/clip"
)

// Limits of one record. They keep a batch below calls.BatchMax, and are far above what a real cluster has.
const (
	membersMax       = 256  // in a configuration
	storedMembersMax = 1024 // in all configurations of a Store
	argsMax          = 32
	labelMax         = 128 // in bytes
)

// entryOf returns an entry without its label, its proposal and its members.
func entryOf(log *raft.Log) calls.Entry {
	e := calls.Entry{Position: calls.Position{Term: log.Term, Index: log.Index}, Type: calls.EntryType(log.Type), Size: len(log.Data)}
	if tap.IsConfiguration(log.Type) {
		e.Type = calls.ConfigurationEntry
	}
	return e
}

// decodeMembers returns the members in a configuration entry, or nil if it is damaged.
func decodeMembers(log *raft.Log, trans raft.Transport) []calls.Member {
	if m := tap.MembersIn(log, trans); m != nil {
		return configurationOf(m.Configuration, 0).Members
	}
	return nil
}

func configurationOf(c raft.Configuration, index uint64) calls.Configuration {
	result := calls.Configuration{Index: index}
	for _, s := range c.Servers[:min(len(c.Servers), membersMax)] {
		result.Members = append(result.Members, calls.Member{ID: calls.ServerID(s.ID), Address: string(s.Address), Suffrage: uint8(s.Suffrage)})
	}
	return result
}

// requestOf returns what is recorded of a request. ok is false if it is none of raft's.
func requestOf(command any) (r calls.Request, ok bool) {
	switch c := command.(type) {
	case *raft.AppendEntriesRequest:
		return calls.Request{RPC: calls.AppendEntries, Term: c.Term, Position: calls.Position{Term: c.PrevLogTerm, Index: c.PrevLogEntry},
			Entries: len(c.Entries), Commit: c.LeaderCommitIndex}, true
	case *raft.RequestVoteRequest:
		return calls.Request{RPC: calls.RequestVote, Term: c.Term, Position: calls.Position{Term: c.LastLogTerm, Index: c.LastLogIndex},
			Transfer: c.LeadershipTransfer}, true
	case *tap.RequestPreVoteRequest:
		return calls.Request{RPC: calls.RequestPreVote, Term: c.Term, Position: calls.Position{Term: c.LastLogTerm, Index: c.LastLogIndex}}, true
	case *raft.InstallSnapshotRequest:
		return calls.Request{RPC: calls.InstallSnapshot, Term: c.Term, Position: calls.Position{Term: c.LastLogTerm, Index: c.LastLogIndex},
			Size: max(c.Size, 0)}, true
	case *raft.TimeoutNowRequest:
		return calls.Request{RPC: calls.TimeoutNow}, true
	}
	return r, false
}

// answerOf returns an Answer without its Op.
func (l *life) answerOf(response any, err error) calls.Answer {
	if err != nil {
		return calls.Answer{Err: l.errorText(err)}
	}
	var r calls.Response
	switch c := response.(type) {
	case *raft.AppendEntriesResponse:
		r = calls.Response{Term: c.Term, Success: c.Success, LastIndex: c.LastLog, NoBackoff: c.NoRetryBackoff}
	case *raft.RequestVoteResponse:
		r = calls.Response{Term: c.Term, Success: c.Granted}
	case *tap.RequestPreVoteResponse:
		r = calls.Response{Term: c.Term, Success: c.Granted}
	case *raft.InstallSnapshotResponse:
		r = calls.Response{Term: c.Term, Success: c.Success}
	case *raft.TimeoutNowResponse:
		r = calls.Response{Success: true}
	}
	return calls.Answer{Response: r}
}

// errorText returns "" only for nil. It survives an Error method that panics. Call it before lock.
//
// Errors are redacted here, so that the recorder's own log has no more than its files, and a write without an error costs nothing.
func (l *life) errorText(err error) string {
	if err == nil {
		return ""
	}
	text := cmp.Or(fmt.Sprint(err), "error")
	if l.recorder.options.keepsTexts() {
		return text
	}
	return redacted.Error(text)
}

// redacted leaves nothing of a user's text.
const redacted clip.Limit = 0

// wholeOrLength returns a text that can only be the user's, like the value of a panic, as far as the options keep it.
func (l *life) wholeOrLength(text string) string {
	if l.recorder.options.keepsTexts() {
		return text
	}
	return redacted.Text(text)
}

// label returns what Options.Describe says about a command. Call it before lock.
func (r *Recorder) label(data []byte) (text string) {
	if r.options.Describe == nil {
		return ""
	}
	defer func() {
		if recover() != nil {
			text = "(Describe panicked)"
		}
	}()
	text = r.options.Describe(data)
	if len(text) > labelMax {
		text = strings.ToValidUTF8(text[:labelMax], "")
	}
	return text
}
