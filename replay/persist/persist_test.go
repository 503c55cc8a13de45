package persist

import (
	"errors"
	"reflect"
	"testing"
)

type ring struct {
	name        string
	offset      int64
	next        *ring
	none, empty []int
	blob        []byte
}

func (r *ring) persist(c *Codec) {
	Strings(c, &r.name)
	Ints(c, &r.offset)
	Pointer(c, &r.next, (*ring).persist)
	Slice(c, &r.none, Int)
	Slice(c, &r.empty, Int)
	c.Blob(&r.blob)
}

func newRing() *ring {
	loop := &ring{name: "loop", offset: -1, empty: []int{}}
	loop.next = loop
	return &ring{next: loop, blob: []byte("shared")}
}

func TestLoadKeepsCyclesAndSharesOnlyBlobs(t *testing.T) {
	want := newRing()
	got := &ring{none: []int{1}}
	if err := Load(Save(want.persist), got.persist); err != nil || !reflect.DeepEqual(got, want) {
		t.Fatalf("got %+v and %v, want %+v", got, err, want)
	}
	if got.next == want.next || got.next.next != got.next || &got.blob[0] != &want.blob[0] {
		t.Error("the copy has other pointers than it should")
	}
}

func TestLoadRefusesAnotherLength(t *testing.T) {
	whole := Save(newRing().persist)
	wrong := []Image{{Data: whole.Data}, {append(whole.Data, 0), whole.Blobs}}
	for n := range whole.Data {
		wrong = append(wrong, Image{whole.Data[:n], whole.Blobs})
	}

	for _, image := range wrong {
		if err := Load(image, new(ring).persist); !errors.Is(err, errMismatch) {
			t.Errorf("%v: got %v", image, err)
		}
	}
}
