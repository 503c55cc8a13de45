package catalog

import (
	"slices"
	"testing"

	"raftscope/sm"
)

func TestDeprecatedStates(t *testing.T) {
	if got := Entry.StateName(EntryDurable); got != CurrentName(Entry.Name(), "durable") {
		t.Errorf("EntryDurable is %s", got)
	}
	for kind, states := range map[*sm.Kind][]sm.State{
		Heartbeat:  {HeartbeatSent, HeartbeatDelivered, HeartbeatAnswered, HeartbeatDone, HeartbeatRejected, HeartbeatFailed},
		VoteRPC:    {VoteRPCSent, VoteRPCDelivered, VoteRPCAnswered, VoteRPCDone, VoteRPCRejected, VoteRPCFailed},
		PreVoteRPC: {PreVoteRPCSent, PreVoteRPCDelivered, PreVoteRPCAnswered, PreVoteRPCDone, PreVoteRPCRejected, PreVoteRPCFailed},
		InstallRPC: {InstallRPCSent, InstallRPCDelivered, InstallRPCAnswered, InstallRPCDone, InstallRPCRejected, InstallRPCFailed},
		TimeoutNow: {TimeoutNowSent, TimeoutNowDelivered, TimeoutNowAnswered, TimeoutNowDone, TimeoutNowRejected, TimeoutNowFailed},
	} {
		var got []string
		for _, s := range states {
			got = append(got, kind.StateName(s))
		}
		if want := []string{Sent, Delivered, Answered, Done, Rejected, Failed}; !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", kind.Name(), got, want)
		}
	}
}
