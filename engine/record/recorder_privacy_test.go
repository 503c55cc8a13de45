package record_test

import (
	"bytes"
	"errors"
	"fmt"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/record"
)

const secret = "password=hunter2"

// quoting is a log store and a state machine whose errors quote a command.
type quoting struct {
	*raft.InmemStore
	register
}

func (q *quoting) StoreLogs(logs []*raft.Log) error {
	if string(logs[0].Data) == secret {
		return fmt.Errorf("cannot store %q", logs[0].Data)
	}
	return q.InmemStore.StoreLogs(logs)
}

func (*quoting) Snapshot() (raft.FSMSnapshot, error) {
	return nil, errors.New("cannot encode " + secret)
}

// outputsAfterErrors returns all that a recorder gives away, as texts by name.
func outputsAfterErrors(t *testing.T, o record.Options) map[string]string {
	var log bytes.Buffer
	dir := t.TempDir()
	o.Logger = hclog.New(&hclog.LoggerOptions{Output: &log})
	o.Describe = func([]byte) string { return "my label" }
	rec, err := record.Open(filepath.Join(dir, "n1.rsc"), o)
	must(t, err)

	conf, store, snapshots, transport := singleServer()
	parts := &quoting{InmemStore: store}
	node, err := rec.NewRaft(conf, parts, parts, store, snapshots, transport)
	must(t, err)
	synctest.Sleep(time.Second)
	must(t, node.Apply([]byte("x"), 0).Error())
	for _, err := range []error{node.Snapshot().Error(), rec.Apply(node, []byte(secret), 0).Error()} {
		if err == nil || !strings.Contains(err.Error(), secret) {
			t.Errorf("the program got %v, want the whole error", err)
		}
	}
	synctest.Sleep(10 * time.Second)

	download := httptest.NewRecorder()
	rec.ServeHTTP(download, httptest.NewRequest("GET", "/", nil))
	must(t, errors.Join(node.Shutdown().Error(), rec.Close()))

	text := func(file []byte) string { return recording((&solo{t: t}).batches(file)).String() }
	all := map[string]string{"log": log.String(), "download": text(download.Body.Bytes())}
	for name, pattern := range map[string]string{"file": "n1.rsc", "dump": "*.dump.rsc"} {
		paths, _ := filepath.Glob(filepath.Join(dir, pattern))
		if len(paths) == 0 {
			t.Fatalf("there is no %s", name)
		}
		file, err := os.ReadFile(paths[0])
		must(t, err)
		all[name] = text(file)
	}
	return all
}

func TestOnlyKeepTextsQuotesData(t *testing.T) {
	for name, c := range map[string]struct {
		options           record.Options
		hasText, hasLabel bool
	}{
		"zero":       {record.Options{}, false, true},
		"KeepTexts":  {record.Options{KeepTexts: true}, true, true},
		"PayloadOff": {record.Options{PayloadOff: true}, false, false},
		"both":       {record.Options{KeepTexts: true, PayloadOff: true}, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				for output, text := range outputsAfterErrors(t, c.options) {
					hasLength := strings.Contains(text, "[31 bytes]")
					if strings.Contains(text, "hunter2") != c.hasText || hasLength == c.hasText {
						t.Errorf("the %s is\n%s", output, text)
					}
					if output != "log" && strings.Contains(text, "my label") != c.hasLabel {
						t.Errorf("the %s has labels: %t", output, !c.hasLabel)
					}
				}
			})
		})
	}
}
