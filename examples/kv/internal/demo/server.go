package demo

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"time"
)

// server is one process of "kv serve" at a time.
type server struct {
	id      string
	address string // of its HTTP API
	log     string // the file for its standard error
	args    []string

	cmd   *exec.Cmd     // nil before the first start
	stdin io.Closer     // the server stops when this is closed
	ended chan struct{} // closed when the process has ended
}

func (s *server) start() error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	log, err := os.OpenFile(s.log, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	defer log.Close()
	cmd := exec.Command(self, s.args...)
	cmd.Stderr = log
	stdin, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("start %s: %w", s.id, err)
	}
	ended := make(chan struct{})
	go func() {
		cmd.Wait()
		close(ended)
	}()
	s.cmd, s.stdin, s.ended = cmd, stdin, ended
	return nil
}

func (s *server) pid() int { return s.cmd.Process.Pid }

func (s *server) running() bool {
	select {
	case <-s.ended:
		return false
	default:
		return s.cmd != nil
	}
}

// failure describes how the process has ended.
func (s *server) failure() error {
	return fmt.Errorf("%s ended (%v), see %s", s.id, s.cmd.ProcessState, s.log)
}

// kill is kill -9.
func (s *server) kill() {
	s.cmd.Process.Kill()
	<-s.ended
}

// stop lets the server shut down cleanly. If that takes too long, it kills the server.
func (s *server) stop() error {
	if !s.running() {
		return nil
	}
	s.stdin.Close()
	select {
	case <-s.ended:
	case <-time.After(patience / 2):
		s.kill()
	}
	if !s.cmd.ProcessState.Success() {
		return s.failure()
	}
	return nil
}

func (s *server) url(path string) string { return "http://" + s.address + path }

// call sends a request and follows redirects. It returns the answer, and the address that it came from.
func (s *server) call(ctx context.Context, method, path, body string) (answer, from string, err error) {
	req, err := http.NewRequestWithContext(ctx, method, s.url(path), strings.NewReader(body))
	if err != nil {
		return "", "", err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return "", "", err
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	answer = strings.TrimSpace(string(text))
	if err == nil && resp.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s %s: %s: %s", method, req.URL, resp.Status, answer)
	}
	return answer, resp.Request.URL.Host, err
}

// status is a part of raft's Stats.
type status struct {
	State   string `json:"state"`
	Term    string `json:"term"`
	Last    string `json:"last_log_index"`
	Applied string `json:"applied_index"`
}

func (s *server) status(ctx context.Context) (status, error) {
	var now status
	answer, _, err := s.call(ctx, http.MethodGet, "/status", "")
	if err == nil {
		err = json.Unmarshal([]byte(answer), &now)
	}
	return now, err
}

// delayDisk sets the delay of the server's [SlowDisk].
func (s *server) delayDisk(ctx context.Context, delay time.Duration) error {
	_, _, err := s.call(ctx, http.MethodPut, "/debug/disk-delay", delay.String())
	return err
}
