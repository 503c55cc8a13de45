package rawio

import "os"

// QueuedStdin is the process's standard input, read ahead by a goroutine. Other goroutines run while it waits.
type QueuedStdin struct {
	chunks  chan []byte
	arrived chan struct{}
	rest    []byte
}

// QueueStdin starts to read standard input.
func QueueStdin() *QueuedStdin {
	in := &QueuedStdin{chunks: make(chan []byte, 1), arrived: make(chan struct{}, 1)}
	go func() {
		defer close(in.arrived)
		defer close(in.chunks)
		for {
			b := make([]byte, 4096)
			n, err := os.Stdin.Read(b)
			if n > 0 {
				in.chunks <- b[:n]
			}
			if err != nil {
				return
			}
			select {
			case in.arrived <- struct{}{}:
			default:
			}
		}
	}()
	return in
}

// Arrived returns a channel that is ready when Readable may have become true.
func (in *QueuedStdin) Arrived() <-chan struct{} { return in.arrived }

// Read blocks until there is something to read. It returns zero bytes at the end.
func (in *QueuedStdin) Read(b []byte) (int, error) {
	if len(in.rest) == 0 {
		in.rest = <-in.chunks
	}
	n := copy(b, in.rest)
	in.rest = in.rest[n:]
	return n, nil
}

// Readable reports whether a read would return at once.
func (in *QueuedStdin) Readable() bool {
	if len(in.rest) > 0 {
		return true
	}
	select {
	case chunk, open := <-in.chunks:
		in.rest = chunk
		return len(chunk) > 0 || !open
	default:
		return false
	}
}
