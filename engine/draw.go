package engine

import (
	"fmt"
	"strings"
)

// drawMark begins a line that asks a debuggee for a command of its app: "%seed stream".
const drawMark = "%"

// Draw returns a random command of the cluster's app, which may build on the answers so far. It does not change the run.
func (s *Session) Draw(seed, stream uint64) ([]byte, error) {
	err := s.doLine(drawMark + fmt.Sprint(seed, stream))
	return s.drawn, err
}

// draw answers Session.Draw. It returns false for any other line.
func (s *server) draw(line string) (ok bool, err error) {
	text, ok := strings.CutPrefix(line, drawMark)
	if !ok {
		return false, nil
	}
	var seed, stream uint64
	if _, err := fmt.Sscan(text, &seed, &stream); err != nil {
		return true, fmt.Errorf("read the seed of a command: %w", err)
	}
	if s.drawn, err = s.world.Draw(seed, stream); err != nil {
		return true, s.report("failed", err)
	}
	return true, nil
}
