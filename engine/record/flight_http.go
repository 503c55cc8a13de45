package record

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"math"
	"mime"
	"net/http"
	"path/filepath"
	"strconv"
	"time"

	"raftscope/engine/record/calls"
)

const (
	// downloadsMax is how many downloads can run at once. A slow client can keep Options.MemoryMax of old frames alive.
	downloadsMax = 2
	// downloadTimeout is how long a client may take, in addition to the seconds that it asked for.
	downloadTimeout = 2 * time.Minute
	// secondsMax is the longest time that a client can ask for.
	secondsMax = 3600
	// sendEvery is how often a client that waits gets the new frames.
	sendEvery = time.Second
)

// ServeHTTP serves the flight recorder, in the style of net/http/pprof. Mount it at any path:
//
//	GET /debug/raft             the last minutes, as a file
//	GET /debug/raft?seconds=30  the next 30 seconds, as a file
//	GET /debug/raft?status      the Stats, as text
//
// If the recorder is off, ?seconds switches it on for that time. Without it, the answer is 404 if nothing has been recorded.
// Use curl -f, or curl saves the text of an error as the file.
//
// It does not check who asks, so protect it like pprof. It serves two downloads at a time, and gives each client two minutes
// more than it asked for. That replaces the server's WriteTimeout.
func (r *Recorder) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.Header().Set("Cache-Control", "no-store")
	query := req.URL.Query()
	seconds, err := strconv.Atoi(query.Get("seconds"))
	switch {
	case r == nil:
		http.Error(w, errNil.Error(), http.StatusNotFound)
	case req.Method != http.MethodGet:
		w.Header().Set("Allow", http.MethodGet)
		http.Error(w, "expected GET", http.StatusMethodNotAllowed)
	case query.Has("status"):
		w.Header().Set("Content-Type", "text/plain; charset=utf-8")
		r.writeStatus(w)
	case query.Has("seconds") && (err != nil || seconds < 1 || seconds > secondsMax):
		http.Error(w, fmt.Sprintf("seconds: expected a whole number from 1 to %d", secondsMax), http.StatusBadRequest)
	default:
		r.download(req.Context(), w, time.Duration(seconds)*time.Second)
	}
}

// download serves the next d, or the last minutes if d is zero.
func (r *Recorder) download(ctx context.Context, w http.ResponseWriter, d time.Duration) {
	select {
	case r.downloads <- struct{}{}:
		defer func() { <-r.downloads }()
	default:
		http.Error(w, "other downloads are running: try again later", http.StatusTooManyRequests)
		return
	}
	http.NewResponseController(w).SetWriteDeadline(time.Now().Add(d + downloadTimeout)) // not every writer has one
	r.flush()
	if d > 0 {
		r.setFileHeader(w.Header())
		r.stream(ctx, w, d)
		return
	}
	frames, _ := r.spool.Recent(0)
	if len(frames) == 0 {
		http.Error(w, "nothing has been recorded: add ?seconds=30 to record now", http.StatusNotFound)
		return
	}
	r.setFileHeader(w.Header())
	w.Header().Set("Content-Length", strconv.FormatInt(frames.Size(), 10))
	frames.WriteTo(w)
}

func (r *Recorder) setFileHeader(h http.Header) {
	name := filepath.Base(cmp.Or(r.path, "raft.rsc"))
	h.Set("Content-Type", "application/octet-stream")
	h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": name}))
}

// stream sends the frames of the next d while they arrive, so d can be longer than the flight recorder's window.
// A client that falls behind by more than that window gets a recording with a gap.
func (r *Recorder) stream(ctx context.Context, w http.ResponseWriter, d time.Duration) {
	_, cursor := r.spool.Recent(math.MaxUint64)
	defer r.keepOn()()
	if _, err := io.WriteString(w, calls.Magic); err != nil {
		return
	}
	end := time.After(d)
	for last := false; !last; {
		http.NewResponseController(w).Flush()
		select {
		case <-time.After(sendEvery):
		case <-end:
			last = true
		case <-r.closing.Done():
			last = true
		case <-ctx.Done():
			return
		}
		if last {
			r.flush()
		}
		frames, next := r.spool.Recent(cursor)
		for _, frame := range frames {
			if _, err := w.Write(frame); err != nil {
				return
			}
		}
		cursor = next
	}
}

func (r *Recorder) writeStatus(w io.Writer) {
	s := r.Stats()
	fmt.Fprintf(w, "on: %t\n", r.IsOn())
	fmt.Fprintf(w, "path: %s\n", cmp.Or(r.path, "none"))
	fmt.Fprintf(w, "written: %d bytes\n", s.Written)
	fmt.Fprintf(w, "backlog: %d bytes\n", s.Backlog)
	fmt.Fprintf(w, "dropped: %d operations\n", s.Dropped)
	fmt.Fprintf(w, "memory: %d bytes, %v\n", s.Memory, s.Window.Round(time.Second))
	if s.Err != nil {
		fmt.Fprintf(w, "error: %v\n", s.Err)
	}
}
