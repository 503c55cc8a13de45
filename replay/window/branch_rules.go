package window

import (
	"bufio"
	"errors"
	"io"

	"raftscope/recorder/wire"
	"raftscope/replay/persist"
)

// ruleStore keeps states of the rules in a Spool, so that they take no memory. Most of a state is the old parts of the logs, which
// the state before it had too. These are only written once.
type ruleStore struct {
	file  *Spool
	size  int64
	blobs map[*byte]byteExtent // those of the newest state, by address
}

// byteExtent is some bytes in a ruleStore.
type byteExtent struct {
	offset, length int64
	checksum       uint32
}

func (x *byteExtent) persist(c *persist.Codec) {
	persist.Ints(c, &x.offset, &x.length)
	persist.Ints(c, &x.checksum)
}

// imageManifest says where the parts of a persist.Image are. It is stored after them.
type imageManifest struct {
	data  byteExtent
	blobs []byteExtent
}

func (m *imageManifest) persist(c *persist.Codec) {
	m.data.persist(c)
	persist.Slice(c, &m.blobs, (*byteExtent).persist)
}

// add appends a state, and returns where its manifest is. If it fails, the store is as it was.
func (s *ruleStore) add(state persist.Image) (byteExtent, error) {
	out := bufio.NewWriterSize(io.NewOffsetWriter(s.file, s.size), 64<<10)
	end := s.size
	write := func(b []byte) byteExtent {
		at := byteExtent{end, int64(len(b)), wire.Checksum(b)}
		out.Write(b) // Flush returns its error
		end += at.length
		return at
	}

	m := imageManifest{data: write(state.Data)}
	blobs := make(map[*byte]byteExtent, len(state.Blobs))
	for _, b := range state.Blobs {
		at, isStored := s.blobs[&b[0]]
		if !isStored {
			at = write(b)
		}
		blobs[&b[0]] = at
		m.blobs = append(m.blobs, at)
	}

	at := write(persist.Save(m.persist).Data)
	if err := out.Flush(); err != nil {
		return byteExtent{}, err
	}
	s.size = end
	s.blobs = blobs
	return at, nil
}

// resume makes an empty store continue after a state in the file of another one, and returns that state.
func (s *ruleStore) resume(other *Spool, at byteExtent) (state persist.Image, err error) {
	s.size = at.offset + at.length
	s.file = other.prefix(s.size)

	var m imageManifest
	listed, err := s.read(at)
	if err != nil {
		return state, err
	}
	if err := persist.Load(persist.Image{Data: listed}, m.persist); err != nil {
		return state, err
	}

	s.blobs = make(map[*byte]byteExtent, len(m.blobs))
	for _, at := range m.blobs {
		b, err := s.read(at)
		if err != nil {
			return state, err
		}
		s.blobs[&b[0]] = at
		state.Blobs = append(state.Blobs, b)
	}
	state.Data, err = s.read(m.data)
	return state, err
}

var errSpoolDamaged = errors.New("the temporary file with the past of this run is damaged")

func (s *ruleStore) read(at byteExtent) ([]byte, error) {
	b := make([]byte, at.length)
	if _, err := s.file.ReadAt(b, at.offset); err != nil {
		return nil, err
	}
	if wire.Checksum(b) != at.checksum {
		return nil, errSpoolDamaged
	}
	return b, nil
}
