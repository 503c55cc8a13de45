package simnet

import (
	"fmt"
	"sync"

	"github.com/hashicorp/go-msgpack/v2/codec"
)

// wireCodec encodes and decodes messages like raft's NetworkTransport (net_transport.go). It keeps the
// encoder and the decoder, because creating them costs more than using them.
type wireCodec struct {
	mu     sync.Mutex
	handle codec.MsgpackHandle
	enc    *codec.Encoder
	dec    *codec.Decoder
	room   []byte
}

func newWireCodec() *wireCodec {
	w := &wireCodec{}
	w.handle.TimeNotBuiltin = true
	w.enc = codec.NewEncoderBytes(&w.room, &w.handle)
	w.dec = codec.NewDecoderBytes(nil, &codec.MsgpackHandle{})
	return w
}

// encode returns v as it is sent, without the leading type byte.
func (w *wireCodec) encode(v any) ([]byte, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.enc.ResetBytes(&w.room)
	if err := w.enc.Encode(v); err != nil {
		return nil, fmt.Errorf("encode %T: %w", v, err)
	}
	return append([]byte(nil), w.room...), nil
}

// decode reads what encode returned into v.
func (w *wireCodec) decode(data []byte, v any) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.dec.ResetBytes(data)
	if err := w.dec.Decode(v); err != nil {
		return fmt.Errorf("decode %T: %w", v, err)
	}
	return nil
}
