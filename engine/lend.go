package engine

import (
	"context"
	"strconv"
	"strings"

	"raftscope/engine/internal/protocol"
	"raftscope/replay/window"
)

// answer answers a protocol.Question. If the debuggee is gone, wait notices that.
func (s *Session) answer(request []byte) {
	run := s.Timeline()
	if s.again != nil {
		run = s.again.journal.past.Timeline()
	}
	answer, err := window.Lend(context.Background(), run, request)

	s.mu.Lock()
	defer s.mu.Unlock()
	if err != nil {
		s.write(protocol.Unanswered + strings.ReplaceAll(err.Error(), "\n", " "))
		return
	}
	s.write(strconv.Itoa(len(answer)))
	s.in.Write(answer)
}
