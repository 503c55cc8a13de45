package frames

import "io"

// Open opens a recording that is not a file.
func Open(src interface {
	io.ReaderAt
	Size() int64
}) (*File, error) {
	return open(memory{src, src.Size})
}

// OnSizeCheck calls act whenever the size of the file has been read.
func (f *File) OnSizeCheck(act func()) { f.src = watched{f.src, act} }

type watched struct {
	byteSource
	act func()
}

func (w watched) length() (int64, error) {
	defer w.act()
	return w.byteSource.length()
}

type memory struct {
	io.ReaderAt
	size func() int64
}

func (m memory) length() (int64, error) { return m.size(), nil }
func (m memory) moved() error           { return nil }
func (m memory) Close() error           { return nil }
