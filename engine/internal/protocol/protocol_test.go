package protocol

import (
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"
	"testing"

	"raftscope/engine/internal/cluster"
	"raftscope/engine/internal/peek"
)

// fill gives each part of a value another content, so that a new field of a report is tested too.
func fill(t *testing.T, v reflect.Value, next *int) {
	*next++
	switch kind := v.Kind(); {
	case kind == reflect.Bool:
		v.SetBool(true)
	case v.CanInt():
		v.SetInt(-int64(*next))
	case v.CanUint():
		v.SetUint(math.MaxUint64 - uint64(*next))
	case kind == reflect.String:
		v.SetString(fmt.Sprint("é\n", *next))
	case kind == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(t, v.Elem(), next)
	case kind == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 2, 2))
		fill(t, v.Index(0), next)
		fill(t, v.Index(1), next)
	case kind == reflect.Struct:
		for _, field := range v.Fields() {
			fill(t, field, next)
		}
	default:
		t.Fatalf("a report has a %s. Add its kind to codec.go", v.Type())
	}
}

func fullReport(t *testing.T) (r Report) {
	fill(t, reflect.ValueOf(&r).Elem(), new(int))
	return r
}

func TestReportArrivesIntact(t *testing.T) {
	for _, sent := range []Report{{}, fullReport(t)} {
		got, err := DecodeReport(sent.Encode())
		if err != nil || !reflect.DeepEqual(got, sent) {
			t.Errorf("got %+v and %v, want %+v", got, err, sent)
		}
	}
}

func TestOtherPayloadsAreNoReport(t *testing.T) {
	intact := fullReport(t).Encode()
	others := [][]byte{[]byte(Pulse), []byte(Trapped), append(slices.Clone(intact), 0)}
	for n := range intact {
		others = append(others, intact[:n])
	}

	for _, payload := range others {
		if _, err := DecodeReport(payload); !errors.Is(err, errMalformed) {
			t.Errorf("%q: got %v", payload, err)
		}
	}
}

func TestTextsBecomeValid(t *testing.T) {
	got, err := DecodeReport(Report{Warning: "a\x9bb"}.Encode())
	if err != nil || got.Warning != "a\uFFFDb" {
		t.Errorf("got %q and %v", got.Warning, err)
	}
}

func TestCourseAndTrapArriveIntact(t *testing.T) {
	course := RerunCourse{Limit: cluster.Moment{At: 1, Events: 2}, Goal: cluster.Moment{At: math.MaxInt64, Events: 4}, TraceFrom: 5}
	if got, err := ParseCourse(course.String()); err != nil || got != course {
		t.Errorf("got %+v and %v, want %+v", got, err, course)
	}

	point := peek.ExecutionPoint{Events: 1, At: 2e9, Call: 3}
	if got := ParseTrap(FormatTrap(point)); got == nil || *got != point {
		t.Errorf("got %+v, want %+v", got, point)
	}
	if got := ParseTrap(""); got != nil {
		t.Errorf("without a trap, got %+v", got)
	}
}
