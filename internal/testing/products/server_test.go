//go:build linux && slow

package products

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"time"
)

// A server is one member of a cluster. Its methods note in the truth what they do to it.
type server struct {
	cluster *cluster
	name    string
	host    string

	process *os.Process
	exited  chan struct{}
	frozen  bool
}

func (s *server) dataDir() string { return filepath.Join(s.cluster.dir, s.name) }

func (s *server) running() bool {
	select {
	case <-s.exited:
		return false
	default:
		return s.process != nil
	}
}

// writeConfig returns the path of the file.
func (s *server) writeConfig(text string) string {
	path := filepath.Join(s.cluster.home, s.name+".hcl")
	s.cluster.must(os.WriteFile(path, []byte(text), 0o600))
	return path
}

// start returns once the process exists. It appends to the log of earlier runs.
func (s *server) start() {
	c := s.cluster
	c.must(os.MkdirAll(s.dataDir(), 0o755))
	log, err := os.OpenFile(s.dataDir()+".log", os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644)
	c.must(err)
	defer log.Close()

	command := exec.Command(c.product.program, c.product.configure(s, c.peersOf(s))...)
	command.Stdout = log
	command.Stderr = log
	// The user's environment may have the tokens and addresses of real clusters.
	command.Env = []string{"HOME=" + c.home, "CHECKPOINT_DISABLE=1", "AWS_EC2_METADATA_DISABLED=true"}
	// Cleanups do not run after an interrupt or a timeout.
	command.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	c.truth.note(started, s)
	c.must(command.Start())

	exited := make(chan struct{})
	s.process = command.Process
	s.exited = exited
	go func() {
		defer close(exited)
		command.Wait() // Nomad and Consul exit with 1 even after an orderly stop
	}()
}

// unseal does nothing for a product without a seal.
func (s *server) unseal() {
	c := s.cluster
	if c.product.unseal == nil {
		return
	}
	c.truth.note(unsealed, s)
	c.await(s.name+" to be unsealed", func() error { return c.product.unseal(s) })
}

// rejoin starts the server, and waits until it takes part again.
func (s *server) rejoin() {
	s.start()
	s.unseal()
	s.cluster.await(s.name+" to rejoin", func() error {
		role, err := s.cluster.product.role(s)
		if err == nil && role == leaderless {
			return errors.New("it has no leader")
		}
		return err
	})
}

func (s *server) stop() {
	s.signal(stopped, syscall.SIGTERM)
	s.awaitExit()
}

func (s *server) kill() {
	s.signal(killed, syscall.SIGKILL)
	s.awaitExit()
}

func (s *server) freeze() {
	s.signal(frozen, syscall.SIGSTOP)
	s.frozen = true
}

func (s *server) resume() {
	s.signal(resumed, syscall.SIGCONT)
	s.frozen = false
}

func (s *server) wipe() {
	s.cluster.truth.note(wiped, s)
	s.cluster.must(os.RemoveAll(s.dataDir()))
}

// move gives the server a new address for its next start.
func (s *server) move() {
	s.host += "0"
	s.cluster.truth.note(moved, s)
}

func (s *server) signal(v verb, signal os.Signal) {
	s.cluster.truth.note(v, s)
	s.cluster.must(s.process.Signal(signal))
}

func (s *server) awaitExit() {
	select {
	case <-s.exited:
	case <-time.After(patience):
		s.cluster.t.Fatalf("%s has not exited after %v", s.name, patience)
	}
}
