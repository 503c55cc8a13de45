package window

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"sync"

	"raftscope/recorder"
	"raftscope/recorder/wire"
	"raftscope/replay/frames"
	"raftscope/replay/keyframe"
	"raftscope/replay/rules"
	"raftscope/sm"
)

// indexVersion must change whenever the same events give other keyframes, summaries or findings. TestIndexVersion notices most of that.
const indexVersion = 13

// version tells the indexes that this program can use from stale ones.
var version = sync.OnceValue(func() string {
	var names []byte
	for _, r := range slices.Concat(rules.All(), rules.OfApps()) {
		names = append(names, r.Name...)
	}
	return fmt.Sprintf("%d.%08x", indexVersion, wire.Checksum(names))
})

// encodeKeyframe returns the payload of a keyframe: its JSON and its events' places in the run, each after its length, then the events as a stream.
func encodeKeyframe(k keyframe.Keyframe) ([]byte, error) {
	facts, err := json.Marshal(k)
	var stream bytes.Buffer
	enc := recorder.NewEncoder(&stream)
	err = cmp.Or(err, enc.WriteHeader(recorder.Header{}))
	var places []byte
	var last keyframe.Carried
	for i, c := range k.Carried {
		places = binary.AppendUvarint(places, uint64(c.Position-last.Position))
		places = binary.AppendUvarint(places, c.Seq-last.Seq-uint64(c.Position-last.Position))
		if last = c; c.Type == sm.Born {
			places = binary.AppendUvarint(binary.AppendUvarint(places, uint64(c.Nth)), uint64(c.NthOn))
		}
		c.Seq = uint64(i + 1)
		err = cmp.Or(err, enc.Add(&c.Event))
	}
	err = cmp.Or(err, enc.Flush())
	b := append(binary.AppendUvarint(nil, uint64(len(facts))), facts...)
	b = append(binary.AppendUvarint(b, uint64(len(places))), places...)
	return append(b, stream.Bytes()...), err
}

// reservedMax limits for how many events decodeKeyframe makes room before it has seen them.
const reservedMax = 1 << 20

func decodeKeyframe(payload []byte) (k keyframe.Keyframe, err error) {
	facts, rest := cutSection(payload)
	section, stream := cutSection(rest)
	if err := decodeJSON(facts, &k); err != nil {
		return k, err
	}
	places := bytes.NewReader(section)
	next := func() uint64 {
		n, failed := binary.ReadUvarint(places)
		err = cmp.Or(err, failed)
		return n
	}
	// An event has at least two bytes in the section and one in the stream. Growing step by step would take longer than decoding.
	k.Carried = make([]keyframe.Carried, 0, min(len(section)/2, len(stream), reservedMax))
	var last keyframe.Carried
	for r := frames.NewReader(bytes.NewReader(stream)); err == nil; {
		f, failed := r.Next()
		if errors.Is(failed, io.EOF) {
			break
		}
		err = failed
		for i := 0; i < len(f.Events) && err == nil; i++ {
			c, step := keyframe.Carried{Event: f.Events[i]}, next()
			c.Position, c.Seq = last.Position+int(step), last.Seq+step+next()
			if c.Type == sm.Born {
				c.Nth, c.NthOn = int(next()), int(next())
			}
			k.Carried, last = append(k.Carried, c), c
		}
	}
	return k, err
}

// cutSection cuts off bytes that begin with their length. Both results are empty if there are too few.
func cutSection(b []byte) (section, rest []byte) {
	length, n := binary.Uvarint(b)
	if n <= 0 || length > uint64(len(b)-n) {
		return nil, nil
	}
	return b[n:][:length], b[n+int(length):]
}

var errUnclean = errors.New("a text has control characters")

// decodeJSON is json.Unmarshal for a file from anywhere. The texts of events are clean, so those of an honest index are too.
func decodeJSON(b []byte, v any) error {
	if err := json.Unmarshal(b, v); err != nil {
		return err
	}
	if !isClean(reflect.ValueOf(v)) {
		return errUnclean
	}
	return nil
}

func isClean(v reflect.Value) bool {
	switch v.Kind() {
	case reflect.String:
		return frames.Clean(v.String()) == v.String()
	case reflect.Pointer:
		return v.IsNil() || isClean(v.Elem())
	case reflect.Struct:
		for i := range v.NumField() {
			if !isClean(v.Field(i)) {
				return false
			}
		}
	case reflect.Slice, reflect.Map:
		for key, value := range v.Seq2() {
			if !isClean(key) || !isClean(value) {
				return false
			}
		}
	}
	return true
}

// partMax is the size of the parts into which a large payload is cut.
const partMax = 8 << 20

// framesOf returns the uncompressed frames for the payload of a window.
func framesOf(kind wire.FrameKind, window int, payload []byte) (all [][]byte) {
	for part := range slices.Chunk(payload, partMax) {
		frame, _ := wire.NewFrame(kind, window, part) // it fits
		all = append(all, frame)
	}
	return all
}

// packedMax limits how many times its stored size a payload may have, beyond one part. Honest ones reach about 10.
const packedMax = 64

// readPayload is the reverse of framesOf, for frames that may be compressed. It fails with ErrStale, or an error of the system.
func readPayload(file io.ReaderAt, all []wire.Located, kind wire.FrameKind, window int) (payload []byte, err error) {
	var unpacker wire.Unpacker
	stored := 0
	for _, at := range all {
		if at.Kind != kind || int(at.Count) != window {
			continue
		}
		h, packed, err := readFrame(file, at)
		if err != nil {
			return nil, err
		}
		part, err := unpacker.Unpack(h, packed)
		if stored += len(packed); err != nil || len(payload)+len(part) > partMax+packedMax*stored {
			return nil, ErrStale
		}
		payload = append(payload, part...)
	}
	if payload == nil {
		return nil, ErrStale
	}
	return payload, nil
}

// readFrame returns the header and the stored payload of a frame, and checks their checksums.
func readFrame(file io.ReaderAt, at wire.Located) (h wire.FrameHeader, packed []byte, err error) {
	b := make([]byte, at.Length)
	if _, err := file.ReadAt(b, at.Offset); err != nil && !errors.Is(err, io.EOF) {
		return h, nil, err
	}
	if h, err = wire.ParseFrameHeader(b); err != nil || wire.EntryOf(h) != at.IndexEntry || wire.Checksum(b[wire.FrameHeaderLen:]) != h.PayloadCRC {
		return h, nil, ErrStale
	}
	return h, b[wire.FrameHeaderLen:], nil
}
