package debugger

import (
	"errors"
	"fmt"
	"strings"

	"raftscope/engine"
	"raftscope/internal/base/human"
)

// A run that gives other events here still works in two ways: up to its first different event, and with the build that made it.

// LastOfOldGo names the newest build that repeats the runs of Go 1.26. The changelog says how to make it.
const LastOfOldGo = "raftscope 1.1.0 built with Go 1.26"

func (o RunOrigin) hasOldGo() bool { return goRelease(o.Versions["go"]) == "go1.26" }

// Maker names the build that has made the run, as far as the header says. It is empty if that is this program.
func (o RunOrigin) Maker() string {
	if otherBuild(o.Versions, engine.Versions()) == "" {
		return ""
	}
	return maker(o.Versions, engine.Versions())
}

func maker(theirs, ours map[string]string) string {
	release := human.Clip(theirs["raftscope"], 60)
	goVersion, _, _ := strings.Cut(human.Clip(theirs["go"], 30), " ") // experiments follow
	isNamed := strings.HasPrefix(release, "v") && goVersion != ""
	isLikeOurs := release == ours["raftscope"] && goRelease(goVersion) == goRelease(ours["go"])
	switch {
	case isNamed && !isLikeOurs:
		return fmt.Sprintf("raftscope %s built with %s", release, goVersion)
	case goRelease(goVersion) == "go1.26": // releases before 0.5.0 did not record their number
		return "the build that made it, or try " + LastOfOldGo
	}
	return "the build that made it"
}

// WithEarlier adds advice to the error of a run that has diverged. The number of the last event at which the run still repeats
// completes that advice. Other errors stay as they are, and so do those of a run that differs from its first instant.
func WithEarlier(err error, advice string) error {
	if d, ok := errors.AsType[*engine.DivergenceError](err); ok && d.Repeats > 0 {
		return fmt.Errorf("%w. %s %d", err, advice, d.Repeats)
	}
	return err
}

// ExplainResume is Explain for a file that the user has resumed. input names it for a shell. It is "" for a run that was not resumed.
func (o RunOrigin) ExplainResume(err error, input string) error {
	if input == "" {
		return o.explainBranch(err)
	}
	return WithEarlier(o.Explain(err), "To continue from before that, type: raftscope resume "+input+" --at")
}

// explainBranch is Explain for a branch in the cockpit.
func (o RunOrigin) explainBranch(err error) error {
	return WithEarlier(o.Explain(err), "You can still write or inject a fault before that. To go there, type: goto event")
}

// explainMissing is Explain for a branch that is only stored as commands.
func (o RunOrigin) explainMissing(err error) error {
	if errors.Is(err, engine.ErrDiverged) && o.hasOldGo() {
		return fmt.Errorf("%w. To get its events, resume the file in %s, and save it there", o.addLikelyReason(err), LastOfOldGo)
	}
	return o.Explain(err)
}
