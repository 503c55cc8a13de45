package scenario

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/replay"
)

const verified = "cluster nodes=3 seed=4\nrun until leader\nwrite leader set x 1\nwrite leader incr c\nwrite leader incr c\nrun until answered\nrun until idle\nexpect logs equal"

func TestVerify(t *testing.T) {
	if race.Enabled {
		t.Skip("runs are not equal under the race detector")
	}
	var first, out bytes.Buffer
	verdict, v, err := Verify(context.Background(), parseText(t, verified), 4, &first, &out, Options{})
	if err != nil {
		t.Fatal(err)
	}
	if v.Runs != 4 || v.Equal != 4 || v.Digest != verdict.Digest || out.Len() > 0 {
		t.Errorf("got %+v and %q, want 4 equal runs", v, out.String())
	}
	if !verdict.OK() || !strings.Contains(first.String(), "= 1 of 1 expectations met") {
		t.Errorf("the first run's transcript is %q", first.String())
	}
}

func TestVerifyOnce(t *testing.T) {
	_, v, err := Verify(context.Background(), parseText(t, verified), 1, io.Discard, io.Discard, Options{})
	if err != nil || v.Runs != 1 || v.Equal != 1 {
		t.Errorf("got %+v, %v", v, err)
	}
}

// The first difference is found even if one run is longer.
func TestDifference(t *testing.T) {
	if race.Enabled {
		t.Skip("runs are not equal under the race detector")
	}
	kept := func(text string) *replay.Timeline {
		_, v, err := runText(t, text, Options{})
		if err != nil {
			t.Fatal(err)
		}
		return v.Kept
	}
	first := kept(verified)
	for _, c := range []struct{ name, text, want string }{
		{"the same", verified, fmt.Sprintf("event %d: the end, instead of the end", first.Events()+1)},
		{"another seed", strings.Replace(verified, "seed=4", "seed=5", 1), "event "},
		{"longer", verified + "\nwrite leader set x 2", fmt.Sprintf("event %d: 1.", first.Events()+1)},
	} {
		if got := difference(t.Context(), first, kept(c.text)); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: they differ at %s, want %s", c.name, got, c.want)
		}
	}
}

// An error of a run ends the verification.
func TestVerifyFails(t *testing.T) {
	_, v, err := Verify(context.Background(), parseText(t, "start n1"), 3, io.Discard, io.Discard, Options{})
	var at *PlaceError
	if !errors.As(err, &at) || v.Runs != 0 {
		t.Errorf("got %+v, %v, want a PlaceError and no runs", v, err)
	}
}
