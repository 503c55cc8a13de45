package history

import (
	"errors"
	"slices"
	"testing"

	"raftscope/internal/testing/recordertest"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// The last moments of a killed server are not recorded, so its client may have got an answer.
func TestCallAtTheEndOfAServersRecording(t *testing.T) {
	for want, isServer := range map[string]bool{"not recorded": true, "nothing, ever": false} {
		s := newScript()
		if isServer {
			s.Born(catalog.Join.Name(), "", 0, "", "", "")
		}
		s.End(s.begin("set x 1"), sm.Abandoned)

		run := replay.NewTimeline()
		if err := errors.Join(run.AddKinds(append(recordertest.Kinds(), catalog.Join.Spec())), run.Append(s.Events)); err != nil {
			t.Fatal(err)
		}
		if got := Of(run.View()).Calls[0].cells(); !slices.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
