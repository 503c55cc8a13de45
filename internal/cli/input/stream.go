package input

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"strings"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/plaintext"
)

// Stdin means standard input on the command line.
const Stdin = "-"

// IsStream reports whether an argument can only be read once. On macOS, that includes a file that is named by its descriptor.
func IsStream(arg string) bool {
	info, err := os.Stat(arg)
	isDescriptor := arg == "/dev/stdin" || strings.HasPrefix(arg, "/dev/fd/")
	return arg == Stdin || err == nil && !info.IsDir() && (isDescriptor || info.Mode()&os.ModeNamedPipe != 0)
}

// Piped reports whether a stream was read. Standard input then no longer comes from the keyboard.
func (r *Resolver) Piped() bool { return r.piped }

// unread returns the contents of a stream, or nil if the argument is none or has a copy.
func (r *Resolver) unread(ctx context.Context, arg string) io.Reader {
	if name := NameOf(arg); !IsStream(arg) || r.Real(name) != name {
		return nil
	}
	if r.piped = true; arg == Stdin {
		return Cancelable(ctx, r.Stdin)
	}
	return Cancelable(ctx, &namedPipe{path: arg})
}

// SpoolStream copies a stream to its end. It leaves other arguments alone.
func (r *Resolver) SpoolStream(ctx context.Context, arg string) error {
	if from := r.unread(ctx, arg); from != nil {
		return readError(arg, r.Spool(ctx, NameOf(arg), from))
	}
	return nil
}

func readError(arg string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("read %s: %w", NameOf(arg), fsutil.Reason(err))
}

// streamHead is how many bytes of a stream tell its kind.
const streamHead = 256 << 10

// Text is Resolve for a command that parses one kind of text as it arrives, so that needs no copy and has no limit. It refuses what
// is certainly something else. If parsing fails, the command should ask for a Refusal.
func (r *Resolver) Text(ctx context.Context, arg string, want Kind, expected string) (in Input, err error) {
	if from := r.unread(ctx, arg); from != nil {
		in, err = r.peek(ctx, arg, from)
	}
	if err == nil && in.stream == nil {
		in, err = r.Resolve(ctx, arg, want)
	}
	mayBeAnyText := in.In == Other && (in.Kind == Log || in.Kind == Trace || !in.Kind.isKnown()) // one line is enough for these kinds
	switch {
	case err != nil:
		return in, err
	case in.Kind != want && !mayBeAnyText:
		return in, cmp.Or(r.Refusal(expected, in), fmt.Errorf("%s is %s, expected %s%s", in.Name(), in.what(), expected, in.problems()))
	case in.Kind == want:
		r.Warn(in)
	}
	return in, nil
}

// peek returns the input for a stream of readable text. It copies any other stream, and returns nothing.
func (r *Resolver) peek(ctx context.Context, arg string, from io.Reader) (Input, error) {
	head, err := io.ReadAll(io.LimitReader(from, streamHead))
	if err != nil {
		return Input{}, readError(arg, err)
	}
	all, name := io.Reader(bytes.NewReader(head)), NameOf(arg)
	if len(head) == streamHead { // after its end, a terminal would wait again
		all = io.MultiReader(all, from)
	}
	if ofBytes(head) != Other || plaintext.CheckHead(head) != nil {
		return Input{}, readError(arg, r.Spool(ctx, name, all))
	}
	return Input{Arg: arg, Kind: ofText(name, head), Files: []string{name}, stream: all}, nil
}

// Open opens one of the Files of an input.
func (r *Resolver) Open(in Input, name string) (io.ReadCloser, error) {
	if in.stream != nil {
		return io.NopCloser(in.stream), nil
	}
	return os.Open(r.Real(name))
}

// namedPipe opens a pipe at the first read. Opening waits for a writer, and only a read can be canceled.
type namedPipe struct {
	path string
	file *os.File
}

// Read implements io.Reader.
func (p *namedPipe) Read(b []byte) (n int, err error) {
	if p.file == nil {
		if p.file, err = os.Open(p.path); err != nil {
			return 0, err
		}
	}
	if n, err = p.file.Read(b); err != nil {
		p.file.Close()
	}
	return n, err
}

// Cancelable returns a reader that fails when ctx ends, even if nothing arrives. Then it must not be used again.
func Cancelable(ctx context.Context, r io.Reader) io.Reader { return cancelableReader{ctx, r} }

type cancelableReader struct {
	ctx context.Context
	io.Reader
}

// Read implements io.Reader.
func (r cancelableReader) Read(b []byte) (int, error) {
	type result struct {
		n   int
		err error
	}
	done := make(chan result, 1)
	go func() {
		n, err := r.Reader.Read(b)
		done <- result{n, err}
	}()
	select {
	case got := <-done:
		return got.n, got.err
	case <-r.ctx.Done():
		return 0, r.ctx.Err()
	}
}
