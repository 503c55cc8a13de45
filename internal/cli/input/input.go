// Package input says what a path on the command line is. Contents count, and a name only decides where they cannot. A file of the
// user always hides a scenario that ships with the program.
package input

import (
	"bytes"
	"context"
	"os"
	"slices"
	"strings"

	"raftscope/internal/base/files/safefile"
	"raftscope/internal/export/ndjson"
	"raftscope/internal/grammar"
	"raftscope/internal/hunt/explore"
	"raftscope/internal/incident"
	"raftscope/internal/incident/magic"
	"raftscope/internal/incident/store"
	"raftscope/internal/script/share"
	"raftscope/replay/load"
)

// Kind is what a path is.
type Kind int

// The kinds.
const (
	Other           Kind = iota // a device, or a file that is none of these
	Missing                     // or out of reach
	Shipped                     // the name of a scenario or a lesson that ships with the program
	ShareLine                   // even a damaged one
	Pipe                        // it can only be read once, so its contents are unknown
	Folder                      // with the data, logs or recordings of servers, if anything
	ExploreFolder               // with the results of a search
	Recording                   // of a whole run, even a damaged one
	ServerRecording             // of one real server
	Database                    // of bbolt
	Archive                     // tar or zip. With gzip, it is a Log or Other.
	NDJSON                      // an export
	Trace                       // of dqlite
	Scenario                    // with at least one command
	Log                         // with lines of raft near its beginning
	BadScenario                 // it has the name of a scenario, but a mistake or no command
	FailedDownload              // it has the name of a recording, but is one short line of text
)

// The file extensions.
const (
	ScenarioEnd  = ".txt"
	RecordingEnd = ".rsc"
)

// IsFolder reports whether the path is any folder.
func (k Kind) IsFolder() bool { return k == Folder || k == ExploreFolder }

// Of returns what a path is. It only reads regular files, and only a limited part of them.
func Of(path string) Kind {
	switch info, err := os.Stat(path); {
	case err != nil && shipped(path) != nil:
		return Shipped
	case err != nil && share.IsLine(path):
		return ShareLine
	case err != nil:
		return Missing
	case info.IsDir():
		if _, ok, _ := explore.Saved(path); ok {
			return ExploreFolder
		}
		return Folder
	case info.Mode()&os.ModeNamedPipe != 0:
		return Pipe
	case !info.Mode().IsRegular():
		return Other
	}
	return ofFile(path)
}

// ofBytes returns the kind that the first bytes prove, or Other.
func ofBytes(begin []byte) Kind {
	format, _ := magic.Of(begin)
	return map[magic.Format]Kind{magic.Recording: Recording, magic.ServerRecording: ServerRecording, magic.Bolt: Database, magic.Tar: Archive, magic.Zip: Archive}[format]
}

// ofFile tries the cheap and certain signs first. If the file cannot be read, only its name counts.
func ofFile(path string) Kind {
	begin, _ := safefile.Head(path, magic.Size) // the command reports the error when it reads the file
	if kind := ofBytes(begin); kind != Other {
		return kind
	}
	switch text, _ := safefile.Head(path, grammar.FileBytesMax+1); {
	case ndjson.IsExport(bytes.NewReader(text)):
		return NDJSON
	case load.IsTrace(path):
		return Trace
	case isScenario(text):
		return Scenario
	case incident.IsLog(path):
		return Log
	case strings.HasSuffix(strings.ToLower(path), ScenarioEnd):
		return BadScenario
	case strings.HasSuffix(path, RecordingEnd) && isErrorText(text):
		return FailedDownload
	}
	return Other
}

func isScenario(text []byte) bool {
	file, err := grammar.ParseFileFor("any", "", bytes.NewReader(text))
	return err == nil && len(file.Commands()) > 0
}

// ErrorTextMax is the size of the largest FailedDownload, in bytes.
const ErrorTextMax = 200

func isErrorText(data []byte) bool {
	text := strings.TrimSpace(string(data))
	return len(data) <= ErrorTextMax && text != "" && !strings.ContainsFunc(text, func(r rune) bool { return r < ' ' || r > '~' })
}

// IsServer reports whether a path is a ServerRecording. It reads less than Of, for long lists of files.
func IsServer(path string) bool {
	begin, _ := safefile.Head(path, magic.Size)
	return ofBytes(begin) == ServerRecording
}

// OfAll returns what some paths are together. Folders stand for the recordings of servers in them, unless they also have raft's own
// files. Logs do not count, because the recordings have their lines too. Any other mix is Other.
func OfAll(ctx context.Context, paths []string) Kind {
	switch {
	case len(paths) > 0 && share.IsLine(paths[0]): // it may have been broken into several words
		return ShareLine
	case slices.ContainsFunc(paths, IsServer):
		return ServerRecording
	case len(paths) == 1 && Of(paths[0]) != Folder:
		return Of(paths[0])
	case len(paths) > 1 && !slices.ContainsFunc(paths, func(path string) bool { return Of(path) != Trace }):
		return Trace
	case len(paths) == 0 || slices.ContainsFunc(paths, func(path string) bool { return !Of(path).IsFolder() }):
		return Other
	}
	if found, err := store.Find(ctx, paths...); err == nil && len(found.Stores) == 0 && slices.ContainsFunc(found.Recordings, IsServer) {
		return ServerRecording
	}
	return Folder
}

// Overwrites reports whether writing to output would replace one of the files that a command reads.
func Overwrites(output string, reads ...string) bool {
	old, err := os.Stat(output)
	return err == nil && !old.IsDir() && slices.ContainsFunc(reads, func(path string) bool {
		info, err := os.Stat(path)
		return err == nil && os.SameFile(old, info)
	})
}
