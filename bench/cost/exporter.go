package main

import (
	"context"
	"errors"
	"os"
	"sync/atomic"

	"github.com/klauspost/compress/zstd"
	"go.opentelemetry.io/otel/attribute"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"
	common "go.opentelemetry.io/proto/otlp/common/v1"
	otlp "go.opentelemetry.io/proto/otlp/trace/v1"
	"google.golang.org/protobuf/proto"

	"raftscope/engine/internal/tap"
)

// spans is the instrument that uses OpenTelemetry's SDK.
type spans struct {
	provider *sdk.TracerProvider
	tracer   trace.Tracer
	exporter *exporter
	arrivals *tap.Arrivals
}

func openSpans(path string) (*spans, error) {
	packer, err := zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedFastest), zstd.WithEncoderConcurrency(1))
	if err != nil {
		return nil, err
	}
	file, err := os.Create(path)
	if err != nil {
		return nil, err
	}
	e := &exporter{file: file, packer: packer}
	// By default, the processor drops spans when its queue is full. That would hide their cost.
	provider := sdk.NewTracerProvider(sdk.WithBatcher(e, sdk.WithMaxQueueSize(1<<16), sdk.WithBlocking()))
	return &spans{provider, provider.Tracer("raft"), e, tap.NewArrivals()}, nil
}

func (s *spans) flush() (int64, error) {
	err := s.provider.ForceFlush(context.Background())
	return s.exporter.written.Load(), err
}

func (s *spans) Close() error {
	s.arrivals.End()
	return errors.Join(s.provider.Shutdown(context.Background()), s.exporter.file.Close())
}

// exporter does the same work as the recorder: it encodes spans as OTLP, compresses them with zstd, and appends them to a file.
type exporter struct {
	file          *os.File
	packer        *zstd.Encoder
	plain, packed []byte
	written       atomic.Int64
}

// ExportSpans implements sdk.SpanExporter.
func (e *exporter) ExportSpans(_ context.Context, all []sdk.ReadOnlySpan) (err error) {
	scope := &otlp.ScopeSpans{Spans: make([]*otlp.Span, len(all))}
	for i, s := range all {
		traceID, spanID := s.SpanContext().TraceID(), s.SpanContext().SpanID()
		span := &otlp.Span{TraceId: traceID[:], SpanId: spanID[:], Name: s.Name(), Attributes: encodeAttributes(s.Attributes()),
			StartTimeUnixNano: uint64(s.StartTime().UnixNano()), EndTimeUnixNano: uint64(s.EndTime().UnixNano())}
		for _, event := range s.Events() {
			span.Events = append(span.Events, &otlp.Span_Event{Name: event.Name, TimeUnixNano: uint64(event.Time.UnixNano())})
		}
		scope.Spans[i] = span
	}
	data := &otlp.TracesData{ResourceSpans: []*otlp.ResourceSpans{{ScopeSpans: []*otlp.ScopeSpans{scope}}}}
	if e.plain, err = (proto.MarshalOptions{}).MarshalAppend(e.plain[:0], data); err != nil {
		return err
	}
	e.packed = e.packer.EncodeAll(e.plain, e.packed[:0])
	n, err := e.file.Write(e.packed)
	e.written.Add(int64(n))
	return err
}

// Shutdown implements sdk.SpanExporter.
func (e *exporter) Shutdown(context.Context) error { return nil }

func encodeAttributes(attributes []attribute.KeyValue) []*common.KeyValue {
	all := make([]*common.KeyValue, len(attributes))
	for i, a := range attributes {
		value := &common.AnyValue{}
		switch a.Value.Type() {
		case attribute.INT64:
			value.Value = &common.AnyValue_IntValue{IntValue: a.Value.AsInt64()}
		case attribute.BOOL:
			value.Value = &common.AnyValue_BoolValue{BoolValue: a.Value.AsBool()}
		default:
			value.Value = &common.AnyValue_StringValue{StringValue: a.Value.AsString()}
		}
		all[i] = &common.KeyValue{Key: string(a.Key), Value: value}
	}
	return all
}
