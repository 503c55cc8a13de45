package serverlog

import (
	"bufio"
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"fmt"
	"io"
	"os"

	"raftscope/internal/human"
	"raftscope/internal/incident/serverlog/envelope"
)

// Limits for what comes from outside.
const (
	maxLine    = 64 << 10 // bytes of a line that are looked at
	maxMessage = 4 << 10  // bytes of a message that are kept: a configuration of 40 servers
	maxName    = 253      // bytes of the name of a host or a logger
	maxStreams = 1024
)

// file is an input while it is read.
type file struct {
	File
	name    string // that the user gave its server
	info    os.FileInfo
	streams map[string]*stream // by host and application
	loggers map[string]bool    // those with unusual names that have proven to be raft's
	key     []byte             // a buffer

	others   int // of RaftLines, those of kind Other
	cut      int // of RaftLines, those longer than maxMessage
	binary   int // lines with a zero byte
	homeless int // lines of streams beyond maxStreams
}

func (r *reader) readFile(ctx context.Context, in Input) error {
	path, from := human.Clean(in.Path), cmp.Or(in.From, in.Path)
	info, err := os.Stat(from)
	if err == nil && !info.Mode().IsRegular() { // opening a pipe can block forever
		return fmt.Errorf("%s is not a regular file, expected a log", path)
	}
	var src *os.File
	if err == nil {
		src, err = os.Open(from)
	}
	if pathErr, ok := err.(*os.PathError); ok {
		pathErr.Path = path
	}
	if err != nil {
		return err
	}
	defer src.Close()
	for _, f := range r.files {
		if os.SameFile(f.info, info) {
			r.note("%s was given twice. It is read once.", path)
			return nil
		}
	}
	f := &file{File: File{Path: path}, name: in.Name, info: info}
	// A server may still be writing, and faster than we read.
	return r.readFrom(ctx, f, io.LimitReader(src, info.Size()))
}

func (r *reader) readFrom(ctx context.Context, f *file, src io.Reader) error {
	r.files = append(r.files, f)
	err := eachLine(contextReader{ctx, src}, func(line []byte) error {
		r.readLine(f, line)
		return nil
	})
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if err != nil {
		r.note("%s cannot be read after line %d: %s.", f.Path, f.Lines, human.Clean(err.Error()))
	}
	r.finish(f)
	return nil
}

// contextReader stops reading when its context ends.
type contextReader struct {
	ctx context.Context
	io.Reader
}

func (c contextReader) Read(p []byte) (int, error) {
	if err := c.ctx.Err(); err != nil {
		return 0, err
	}
	return c.Reader.Read(p)
}

// eachLine calls do with the first maxLine bytes of each line, without its end.
func eachLine(src io.Reader, do func(line []byte) error) error {
	in := bufio.NewReaderSize(src, maxLine)
	if magic, _ := in.Peek(2); string(magic) == "\x1f\x8b" {
		unzipped, err := gzip.NewReader(in)
		if err != nil {
			return err
		}
		in = bufio.NewReaderSize(unzipped, maxLine)
	}
	for inLine := false; ; {
		line, err := in.ReadSlice('\n')
		if len(line) > 0 && !inLine {
			if err := do(bytes.TrimSuffix(line, []byte("\n"))); err != nil {
				return err
			}
		}
		if inLine = err == bufio.ErrBufferFull; err == io.EOF {
			return nil
		} else if err != nil && !inLine {
			return err
		}
	}
}

func (r *reader) readLine(f *file, raw []byte) {
	f.Lines++
	if zero := bytes.IndexByte(raw, 0); zero >= 0 {
		f.binary++
		raw = raw[bytes.LastIndexByte(raw, 0)+1:] // after a crash, a file can have zeros before its next line
	}
	l, ok := r.opener.Open(raw)
	if !ok {
		return
	}
	text := human.Clean(string(l.Message[:min(len(l.Message), maxMessage)]))
	rec := record{Event: Event{Count: 1, Line: Line{File: f.Path, Number: f.Lines, Level: l.Level, Text: text}}}
	if r.words.parse(text, &rec); !f.isRafts(l, rec.Kind) {
		return
	}
	s := r.streamOf(f, l, rec.Kind)
	if s == nil {
		return
	}
	f.RaftLines++
	if rec.Kind == Other {
		f.others++
	}
	if len(l.Message) > maxMessage {
		f.cut++
	}
	rec.At = s.timeOf(l.Time)
	rec.Until = rec.At
	r.add(s, &rec)
}

// isRafts reports whether raft wrote a line. An application can give raft's logger any name.
func (f *file) isRafts(l envelope.Line, k Kind) bool {
	switch {
	case envelope.IsRafts(l.Logger), k == Recovered, k == Panicked:
		return true
	case !onlyRaftSays(k):
		return f.loggers[string(l.Logger)]
	case f.loggers == nil:
		f.loggers = map[string]bool{}
	}
	if !f.loggers[string(l.Logger)] && len(f.loggers) < maxStreams && len(l.Logger) <= maxName {
		f.loggers[string(l.Logger)] = true
	}
	return true
}

// finish puts the streams of a file in order, and notes what was odd about it.
func (r *reader) finish(f *file) {
	if f.RaftLines == 0 {
		r.note("%s has no line of raft's.", f.Path)
	}
	if f.binary > 0 {
		r.note("%s has binary data in %s. It is skipped.", f.Path, human.Count(f.binary, "line"))
	}
	if f.cut > 0 {
		r.note("%s has %s of more than 4 KiB. Only the beginning counts.", f.Path, human.Count(f.cut, "message"))
	}
	if f.homeless > 0 {
		r.note("%s names too many hosts, so raftscope skips %s.", f.Path, human.Count(f.homeless, "line"))
	}
	r.order(f)
	f.streams, f.loggers = nil, nil
}
