package engine

import (
	"context"
	"strconv"
	"strings"

	"raftscope/engine/internal/protocol"
	"raftscope/replay/window"
)

// answerQuestion answers a protocol.Question. If the debuggee is gone, wait notices that.
func (s *Session) answerQuestion(request []byte) {
	answer, err := s.lend(request)

	s.mu.Lock()
	defer s.mu.Unlock()
	if err != nil {
		s.write(protocol.Unanswered + strings.ReplaceAll(err.Error(), "\n", " "))
		return
	}
	s.write(strconv.Itoa(len(answer)))
	s.in.Write(answer)
}

func (s *Session) lend(request []byte) (_ []byte, err error) {
	run := s.Timeline()
	switch {
	case s.again != nil:
		run = s.again.journal.past.Timeline()
	case s.trial != nil:
		if run, err = s.trial.timeline(); err != nil {
			return nil, err
		}
	}
	return window.Lend(context.Background(), run, request)
}
