package serverlog

import (
	"bytes"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/internal/base/human"
	"raftscope/internal/testing/tier"
)

// slogText writes a log with the real handler. Values have the types that raft gives them.
func slogText(t testing.TB, log []logged, group string) string {
	var b bytes.Buffer
	for _, l := range log {
		var level slog.Level
		if err := level.UnmarshalText([]byte(l.Level)); err != nil {
			t.Fatal(err)
		}

		r := slog.NewRecord(l.At, level, l.Message, 0)
		for pair := range slices.Chunk(l.values, 2) {
			r.Add(pair[0], typedValue(pair[0], pair[1]))
		}

		handler := slog.NewTextHandler(&b, nil).WithAttrs([]slog.Attr{slog.String("host", l.Host)})
		if err := slog.New(handler).WithGroup(group).Handler().Handle(t.Context(), r); err != nil {
			t.Fatal(err)
		}
	}
	return b.String()
}

func typedValue(key, value string) any {
	switch {
	case key == "error":
		return errors.New(value)
	case strings.HasPrefix(value, "{Voter "):
		parts := strings.Fields(strings.Trim(value, "{}"))
		return raft.Server{ID: raft.ServerID(parts[1]), Address: raft.ServerAddress(parts[2])}
	}
	return value
}

// withFailedHeartbeat returns an incident that ends with the only message of raft's that has a space in a key.
func withFailedHeartbeat(level, err string) []logged {
	log := incident([3]string{"s1", "s2", "s3"})
	return append(log, logged{
		At: log[len(log)-1].At.Add(time.Second), Host: "s2", Level: level, Message: "failed to heartbeat to",
		values: []string{"peer", "192.0.2.0:7", "backoff time", "10ms", "error", err},
	})
}

func TestSlogTextMeansWhatHclogDoes(t *testing.T) {
	log := withFailedHeartbeat("ERROR", "connection refused")
	want := meaning(t, forms(t)[0].write(t, log))

	var plain strings.Builder // as slog writes without a handler
	for _, l := range log {
		_, values, _ := strings.Cut(slogText(t, []logged{l}, ""), " host=")
		fmt.Fprintf(&plain, "%s | %s %s %s%s", l.Host, l.ISO(), l.Level, l.Message, strings.TrimPrefix(values, l.Host))
	}

	for name, text := range map[string]string{
		"handler":    slogText(t, log, ""),
		"group":      slogText(t, log, "raft"),
		"journal":    strings.ReplaceAll(slogText(t, log, ""), "time=2025", "Dec  3 10:00:00 db[7]: time=2025"),
		"no handler": plain.String(),
	} {
		if got := meaning(t, text); !slices.Equal(got, want) {
			t.Errorf("%s:\n got %q\nwant %q", name, got, want)
		}
	}
}

func TestSlogTextKeepsAnyError(t *testing.T) {
	tier.Slow(t)
	pieces := []string{"a", " b", "=", `"`, `\`, "\x01", "\a", "\n", "é", "\U000e0001", " msg=x", " # c"}
	for seed := range uint64(40) {
		random := rand.New(rand.NewPCG(seed, 0))
		err := "it says "
		for range 5 {
			err += pieces[random.IntN(len(pieces))]
		}
		err += "!"

		s := readWithin(t, 1<<20, strings.NewReader(slogText(t, withFailedHeartbeat("ERROR+2", err), "")))
		e := s.Events[len(s.Events)-1]
		if e.Err != human.Clean(err) || e.Peer != "s1" || e.Line.Level != "ERROR" || s.Files[0].Unread != nil {
			t.Errorf("%q: got %+v, and unread %v", err, e, s.Files[0].Unread)
		}
	}
}

func TestTornSlogTextIsCounted(t *testing.T) {
	whole := slogText(t, withFailedHeartbeat("ERROR", "connection refused"), "")
	for _, end := range []string{`"backoff`, `"backoff time"`, `error="connection`} {
		s := readWithin(t, 1<<20, strings.NewReader(whole[:strings.LastIndex(whole, end)+len(end)]))
		if len(s.Files[0].Unread) != 1 || len(s.Servers) != 3 {
			t.Errorf("cut after %s:\n%s", end, textOf(t, s))
		}
	}
}

func TestSlogTextKeepsTheSuffrage(t *testing.T) {
	for _, suffrage := range []raft.ServerSuffrage{raft.Voter, raft.Nonvoter} {
		e := Event{Line: Line{Text: fmt.Sprintf(`failed to appendEntries to: peer="%+v"`, raft.Server{Suffrage: suffrage, ID: "a"})}}
		if votes := (knownVoters{}).hasPeerOf(&e); votes != (suffrage == raft.Voter) {
			t.Errorf("%s: it votes: %v", e.Line.Text, votes)
		}
	}
}
