package main

import (
	"context"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"raftscope/engine"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/save"
)

// keeper writes the files that the user asks for in the cockpit.
type keeper struct {
	header  recorder.Header
	payload string // the value of --payload

	mu   sync.Mutex
	says []string // how to open each file
}

func newKeeper(seed uint64, payload string) *keeper {
	return &keeper{header: recorder.Header{Seed: seed, Start: time.Now().UTC(), Versions: engine.Versions()}, payload: payload}
}

// save writes a run as a recording.
func (k *keeper) save(ctx context.Context, run replay.View, path string, force bool) error {
	payload, err := recorder.ParsePayload(k.payload)
	if err == nil {
		err = save.Write(ctx, path, run, save.Options{Header: k.header, Payload: payload, Force: force})
	}
	if err == nil {
		k.saved("Saved. To open the recording, type: raftscope replay " + shellWord(path))
	}
	return err
}

func (k *keeper) saved(line string) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if !slices.Contains(k.says, line) {
		k.says = append(k.says, line)
	}
}

// list says what was saved, because the messages of the cockpit are gone when it ends.
func (k *keeper) list(w io.Writer) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, line := range k.says {
		fmt.Fprintln(w, line)
	}
}
