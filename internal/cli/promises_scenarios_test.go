package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// waitingCutDigest is the digest of a run of 2.0.0 with a long rpc-timeout. Its cut loses messages, although its scenario does not say so.
const waitingCutDigest = "ca57ab3bebcf7c7c"

// withoutRetransmission is the changelog's step for a scenario with a long rpc-timeout whose cuts have no fixed length.
var withoutRetransmission = strings.NewReplacer("rpc-timeout=10s", "rpc-timeout=10s retransmit=off")

// wantDigest runs a scenario that must pass.
func wantDigest(t *testing.T, scenario, digest string) {
	t.Helper()
	if status, out, errs := call(t.Context(), scenario, "run", "-"); status != statusOK || !strings.HasSuffix(out, "digest "+digest+"\n") {
		t.Errorf("status %d, want the digest %s\n%s%s", status, digest, out, errs)
	}
}

func TestPromiseScenariosKeepTheirRuns(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	wantDigest(t, releasedText(t, sixthRelease, "options.txt"), "8a4929704a490b73")
	wantDigest(t, releasedText(t, tenthRelease, "truncate/frozen-from.txt"), "743275a91186a090")
	wantDigest(t, releasedText(t, twelfthRelease, "talk.txt"), "14d3cbdb3d865530")
	wantDigest(t, releasedText(t, twelfthRelease, "wipe.txt"), "8ffaf4bf9f62aee7")
	wantDigest(t, withoutRetransmission.Replace(releasedText(t, twelfthRelease, "waiting-cut.txt")), waitingCutDigest)
}

func TestPromiseStoredCutStillLosesMessages(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	recording := released(twelfthRelease, "recordings/waiting-cut.rsc")
	token := strings.Fields(releasedText(t, twelfthRelease, "share-line-waiting-cut.txt"))[2]

	exported := filepath.Join(t.TempDir(), "token.rsc")
	succeeds(t, "export", token, "--to", "recording", "-o", exported)
	if got := recordedDigest(t, exported); got != waitingCutDigest {
		t.Errorf("the token gives the digest %s, want %s", got, waitingCutDigest)
	}
	if out := succeeds(t, "share", recording); !strings.Contains(out, token) {
		t.Errorf("got %s, want %s", out, token)
	}

	absolute, err := filepath.Abs(recording)
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir()) // for the report's picture
	_, rest, _ := strings.Cut(succeeds(t, "report", absolute), "<<'END'\n")
	scenario, _, _ := strings.Cut(rest, "END\n")
	wantDigest(t, scenario, waitingCutDigest)
}

// The teacher's file need not follow the upgrade step for the homework that 2.0.0 has recorded.
func TestPromiseHomeworkWithACutThatLosesMessages(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	const task = "\n#! Let n3 catch up.\nheal\nrun until logs equal\nexpect logs equal\n"
	before, _, _ := strings.Cut(releasedText(t, twelfthRelease, "waiting-cut.txt"), "heal\n")

	for _, text := range []string{before + task, withoutRetransmission.Replace(before + task)} {
		lesson := filepath.Join(t.TempDir(), "lesson.txt")
		if err := os.WriteFile(lesson, []byte("# A follower is cut off\n"+text), 0o600); err != nil {
			t.Fatal(err)
		}
		if out := succeeds(t, "learn", "--check", lesson, released(twelfthRelease, "recordings/waiting-cut.rsc")); !strings.Contains(out, "solved with 1 action") {
			t.Errorf("%s\n%s", text, out)
		}
	}
}
