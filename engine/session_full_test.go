package engine

import (
	"errors"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"raftscope/engine/internal/protocol"
)

func TestFullDiskIsLocated(t *testing.T) {
	defer func(own *regexp.Regexp) { noSpace = own }(noSpace)
	noSpace = noSpaceOn("linux", syscall.Errno.Error)
	const advice = " (the nodes' files are in /dev/shm; set RAFTSCOPE_DATA to use another directory)"
	for _, c := range []struct {
		class, text   string
		advised, host bool
	}{
		{protocol.ClassHost, "open n1/raft.db: write n1/raft.db: no space left on device", true, true},
		{protocol.ClassBroken, "bootstrap n1: failed to save current term: write n1/raft.db: no space left on device", true, true},
		{protocol.ClassBroken, "make the directory of n3: mkdir n3: no space left on device", true, true},
		{"refused", "forge n1: write n1.new/raft.db: no space left on device", true, false},
		{protocol.ClassHost, "write RAFTSCOPE_DATA/raft.db: no space left on device", true, true},
		{protocol.ClassBroken, "start raft on n1: failed to save current term: no space left on device", false, false}, // injected
	} {
		err := commandError(Status{Class: c.class, Error: c.text, Dir: "/dev/shm/raftscope-1-2"})
		if strings.HasSuffix(err.Error(), c.text+advice) != c.advised || errors.Is(err, ErrHost) != c.host {
			t.Errorf("got %q, want advice: %t, ErrHost: %t", err, c.advised, c.host)
		}
	}

	err := commandError(Status{Class: protocol.ClassHost, Error: "/dev/shm is full", Located: true})
	if !strings.HasSuffix(err.Error(), "is full") || !errors.Is(err, ErrHost) {
		t.Errorf("got %q, want an ErrHost that names the place once", err)
	}
}

func TestFullDiskOnWindows(t *testing.T) {
	words := map[syscall.Errno]string{39: "The disk is full.", 112: "There is not enough space on the disk."}
	pattern := noSpaceOn("windows", func(e syscall.Errno) string { return words[e] })
	for text, want := range map[string]bool{
		`write n1\raft.db: There is not enough space on the disk.`: true,
		`truncate C:\My Data\n1\raft.db: The disk is full.`:        true,
		`failed to save current term: no space left on device`:     false, // injected
	} {
		if pattern.MatchString(text) != want {
			t.Errorf("%s: want %v", text, want)
		}
	}
}
