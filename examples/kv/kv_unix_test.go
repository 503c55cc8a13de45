//go:build unix

package main

import (
	"bufio"
	"bytes"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// These tests are about the server and its launcher. internal/testing/endtoend in raftscope's module tests "kv demo" and the recordings.

// mainEnv turns the test binary into kv.
const mainEnv = "KV_TEST_MAIN"

func TestMain(m *testing.M) {
	if os.Getenv(mainEnv) != "" {
		main()
		return
	}
	os.Exit(m.Run())
}

// launched is a running "kv".
type launched struct {
	*exec.Cmd
	lines   *bufio.Scanner
	members map[raft.ServerID]member
	pids    []int
}

func launch(t *testing.T, dir string) *launched {
	t.Helper()
	l := &launched{Cmd: exec.Command(os.Args[0], "-dir", dir)}
	l.Env, l.Stderr = append(os.Environ(), mainEnv+"=1"), os.Stderr
	l.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	out, err := l.StdoutPipe()
	if err == nil {
		err = l.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		syscall.Kill(-l.Process.Pid, syscall.SIGKILL)
		l.Wait()
	})
	l.lines = bufio.NewScanner(out)
	for range 3 {
		l.pids = append(l.pids, l.nextPid(t))
	}
	if l.members, err = readMembers(filepath.Join(dir, "cluster.json")); err != nil {
		t.Fatal(err)
	}
	return l
}

// nextPid returns the next process that the launcher mentions.
func (l *launched) nextPid(t *testing.T) int {
	t.Helper()
	for l.lines.Scan() {
		if found := regexp.MustCompile(`process (\d+)`).FindStringSubmatch(l.lines.Text()); found != nil {
			pid, _ := strconv.Atoi(found[1])
			return pid
		}
	}
	t.Fatal("the launcher has ended")
	return 0
}

// expect repeats a request while there is no leader, and checks the answer.
func (l *launched) expect(t *testing.T, id raft.ServerID, method, path, body, want string) {
	t.Helper()
	var got string
	until(t, "an answer", func() bool {
		req, _ := http.NewRequest(method, "http://"+l.members[id].HTTP+path, strings.NewReader(body))
		resp, err := http.DefaultClient.Do(req)
		if err != nil {
			return false
		}
		defer resp.Body.Close()
		text, _ := io.ReadAll(resp.Body)
		got = fmt.Sprint(resp.StatusCode, " ", string(text))
		return resp.StatusCode != http.StatusServiceUnavailable
	})
	if !regexp.MustCompile(want).MatchString(got) {
		t.Errorf("%s %s at %s: got %q, want %q", method, path, id, got, want)
	}
}

func (l *launched) awaitServersGone(t *testing.T) {
	t.Helper()
	for _, pid := range l.pids {
		until(t, "the end of a server", func() bool {
			stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
			return syscall.Kill(pid, 0) == syscall.ESRCH || bytes.Contains(stat, []byte(") Z "))
		})
	}
}

func until(t *testing.T, what string, done func() bool) {
	t.Helper()
	for end := time.Now().Add(time.Minute); !done(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("waited a minute for %s", what)
		}
	}
}

func TestCluster(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	l := launch(t, dir)
	l.expect(t, "n1", "GET", "/kv/x", "", `^404 `)
	for id := range l.members { // at least two of them redirect
		l.expect(t, id, "PUT", "/kv/x", "from\n"+string(id), `^200 \d+\n$`)
		l.expect(t, "n2", "GET", "/kv/x", "", "^200 from\n"+string(id)+"$")
	}
	l.expect(t, "n1", "PUT", "/kv/x", "last", `^200 `)
	l.expect(t, "n1", "PUT", "/debug/disk-delay", "soon", `^400 expected a delay`)
	l.expect(t, "n1", "GET", "/debug/raft", "", `^200 `)

	syscall.Kill(l.pids[0], syscall.SIGKILL)
	l.pids[0] = l.nextPid(t)
	l.expect(t, "n1", "GET", "/kv/x", "", `^200 last$`)

	syscall.Kill(-l.Process.Pid, syscall.SIGINT) // like ctrl+c
	if err := l.Wait(); err != nil {
		t.Errorf("after ctrl+c: %v", err)
	}
	l.awaitServersGone(t)
	for _, name := range []string{"n1.rsc", "n2.rsc", "n3.rsc", "n1/key.pem"} {
		if info, err := os.Stat(filepath.Join(dir, name)); err != nil || info.Mode() != 0o600 || info.Size() == 0 {
			t.Errorf("%s: got %v, %v, want contents and mode 0600", name, info, err)
		}
	}

	launch(t, dir).expect(t, "n3", "GET", "/kv/x", "", `^200 last$`)
}

func TestKilledLauncherLeavesNoServer(t *testing.T) {
	t.Parallel()
	l := launch(t, t.TempDir())
	l.Process.Kill()
	l.awaitServersGone(t)
}

func TestRaftNeedsCertificate(t *testing.T) {
	t.Parallel()
	l := launch(t, t.TempDir())
	raw, err := net.Dial("tcp", l.members["n1"].Raft)
	if err != nil {
		t.Fatal(err)
	}
	defer raw.Close()
	raw.SetDeadline(time.Now().Add(time.Minute))
	_, err = tls.Client(raw, &tls.Config{InsecureSkipVerify: true}).Read(make([]byte, 1))
	if err == nil || !strings.Contains(err.Error(), "certificate required") {
		t.Errorf("got %v, want a refusal", err)
	}
}

func TestSnapshotRestores(t *testing.T) {
	values := map[string]string{"x": "1", "line\nbreak": "a\nb", "\xff": "\x00\xfe", "empty": ""}
	before, after, snaps := newStore(), newStore(), raft.NewInmemSnapshotStore()
	for key, value := range values {
		before.Apply(&raft.Log{Data: encodeSet(key, []byte(value))})
	}
	after.Apply(&raft.Log{Data: encodeSet("stale", nil)})
	snap, _ := before.Snapshot()
	before.Apply(&raft.Log{Data: encodeSet("x", []byte("too late"))})

	sink, _ := snaps.Create(1, 1, 1, raft.Configuration{}, 1, nil)
	if err := snap.Persist(sink); err != nil {
		t.Fatal(err)
	}
	_, contents, _ := snaps.Open(sink.ID())
	if err := after.Restore(contents); err != nil {
		t.Fatal(err)
	}
	for key, want := range values {
		if got, ok := after.get(key); !ok || string(got) != want {
			t.Errorf("%q is %q, %v, want %q", key, got, ok, want)
		}
	}
	if _, ok := after.get("stale"); ok {
		t.Error("a key has survived the restore")
	}
}
