// Package input says what an argument of a command is, and finds the files that it stands for: see [Resolver]. Contents count, and a
// name only decides where they cannot. A file of the user always hides a scenario that ships with the program.
package input

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"raftscope/internal/base/bounds"
	"raftscope/internal/base/plaintext"
	"raftscope/internal/scenario"
	"raftscope/internal/sidejobs/explore"
	"raftscope/internal/sidejobs/export/ndjson"
	"raftscope/internal/sidejobs/incident/serverlog"
	"raftscope/internal/stores/archive"
	"raftscope/internal/stores/magic"
	"raftscope/replay/dqlite"
	"raftscope/replay/grammar"
)

// Kind is what a path is.
type Kind int

// The kinds.
const (
	Other           Kind = iota // a pipe, a device, or a file that is none of these
	Missing                     // or out of reach
	Shipped                     // the name of a scenario or a lesson that ships with the program
	ShareLine                   // even a damaged one, or a file with only that
	Folder                      // with the data, logs or recordings of servers, if anything
	ExploreFolder               // with the results of a search
	Recording                   // of a whole run, even a damaged one
	ServerRecording             // of one real server
	Database                    // of bbolt. In a folder, any store of a server
	Archive                     // or a compressed file that is none of the other kinds
	Unreadable                  // text that plaintext.CheckHead refuses, or an Archive that a Resolver cannot unpack
	NDJSON                      // an export
	Trace                       // of dqlite
	Scenario                    // with at least one command
	Log                         // with lines of raft near its beginning, or text with the name of a log
	BadScenario                 // it has the name of a scenario, but a mistake or no command
	FailedDownload              // it has the name of a recording, but is one short line of text
	Output                      // of raftscope, which no command reads. That includes NDJSON that a tool has reformatted
)

// The file extensions.
const (
	ScenarioEnd  = ".txt"
	RecordingEnd = ".rsc"
)

// IsFolder reports whether the path is any folder.
func (k Kind) IsFolder() bool { return k == Folder || k == ExploreFolder }

// Of returns what a path is, or what gzip has compressed in it. It only reads regular files, and only a limited part of them.
func Of(path string) Kind {
	switch info, err := os.Stat(path); {
	case err != nil && shipped(path) != nil:
		return Shipped
	case err != nil && scenario.IsShareLine(path):
		return ShareLine
	case err != nil:
		return Missing
	case info.IsDir():
		if _, ok, _ := explore.Saved(path); ok {
			return ExploreFolder
		}
		return Folder
	case !info.Mode().IsRegular():
		return Other
	}
	return ofFile(path)
}

// ofBytes returns the kind that the first bytes prove, or Other.
func ofBytes(begin []byte) Kind {
	format, _ := magic.Of(begin)
	return map[magic.Format]Kind{
		magic.Recording: Recording, magic.ServerRecording: ServerRecording, magic.Bolt: Database,
		magic.Tar: Archive, magic.Zip: Archive, magic.Compressed: Archive, magic.Packed: Archive,
	}[format]
}

// ofBinary is ofBytes for a file. It reads less than Of.
func ofBinary(path string) Kind {
	begin, _, _ := archive.Head(path, magic.Size)
	return ofBytes(begin)
}

// ofFile tries the cheap and certain signs first. If the file cannot be read, only its name counts.
func ofFile(path string) Kind {
	if kind := ofBinary(path); kind != Other {
		return kind
	}
	text, compressed, _ := archive.Head(path, max(grammar.FileBytesMax+1, serverlog.RecognizeSize))
	if kind := ofText(path, text); kind != Other || !compressed {
		return kind
	}
	return Archive
}

// ofText returns the kind of a file with this name and beginning.
func ofText(name string, text []byte) Kind {
	switch name = strings.ToLower(filepath.Base(name)); {
	case plaintext.CheckHead(text) != nil:
		return Unreadable
	case ndjson.IsExport(bytes.NewReader(text)):
		return NDJSON
	case dqlite.IsTrace(text[:min(len(text), bounds.TraceHead)]):
		return Trace
	case isScenario(text):
		return Scenario
	case lineIn(text) != "":
		return ShareLine
	case magic.IsOutput(text):
		return Output
	case serverlog.Recognize(text):
		return Log
	case strings.HasSuffix(name, ScenarioEnd):
		return BadScenario
	case strings.HasSuffix(name, RecordingEnd) && isErrorText(text):
		return FailedDownload
	case logName.MatchString(name) && len(text) > 0: // a healthy raft is silent for days
		return Log
	}
	return Other
}

var logName = regexp.MustCompile(`\.log\b`)

// savedLine matches a shared line without its spaces and line breaks. The command that opens it may come first, as share prints it.
var savedLine = regexp.MustCompile(`^(?:.{0,200}open)?(rs\d+\.[\w-]+)$`)

// lineIn returns the shared line that is all of a text, or "".
func lineIn(text []byte) string {
	const bytesMax = 16 << 10 // more than the longest line takes in UTF-16
	if len(text) > bytesMax {
		return ""
	}
	if m := savedLine.FindSubmatch(bytes.Join(bytes.Fields(plaintext.Tidy(plaintext.Decode(text))), nil)); m != nil {
		return string(m[1])
	}
	return ""
}

func isScenario(text []byte) bool {
	if len(text) > grammar.FileBytesMax {
		return false
	}
	parses := func(app string) bool {
		file, err := grammar.ParseFileFor(app, "", bytes.NewReader(text))
		return err == nil && len(file.Commands()) > 0
	}
	return parses("") || parses("any")
}

// ErrorTextMax is the size of the largest FailedDownload, in bytes.
const ErrorTextMax = 200

func isErrorText(data []byte) bool {
	text := strings.TrimSpace(string(data))
	return len(data) <= ErrorTextMax && text != "" && !strings.ContainsFunc(text, func(r rune) bool { return r < ' ' || r > '~' })
}

// IsServer reports whether a path is a ServerRecording. It reads less than Of, for long lists of files.
func IsServer(path string) bool { return ofBinary(path) == ServerRecording }
