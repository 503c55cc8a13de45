package narrate

import (
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// whyError gives the cause of an error that left no entry behind, and says what happened afterwards.
func whyError(v replay.View, m replay.MachineView, told string) (cause, next string) {
	node, e := m.Node(), facts.ErrorOf(v, m)
	switch e.Cause {
	case facts.NotLeader:
		return notLeader(v, m, e.StepDown)
	case facts.LostLeadership:
		if entry := v.Of(v.Outcome(m.Machine).Entry); e.StepDown.Cause == facts.StoreError && entry.Known() {
			return node + " could not write entry " + indexOf(entry) + " to its own disk" + stuck.ByUser(v, e.StepDown.By) + ", so it stepped down.", "That does not keep it from running for leader again."
		}
		return node + " stepped down before it answered" + becauseOf(e.StepDown) + ".", leaderNow(v, m)
	case facts.NodeDown:
		return wasDown(v, e.By, m), leaderNow(v, m)
	case facts.Transferring:
		return node + " takes no requests while it hands over its leadership.", transferResult(v, e.By, m)
	case facts.QueueTimeout:
		return itsTimeout(m) + " ended before raft took it, so the client can safely try again.", fullBuffer(v)
	case facts.Rejected:
		what := "The application refused the command before it reached raft: "
		if facts.IsServed(m) {
			what = "The handler returned an error: "
		}
		return what + human.Sentence(clipReason(told)), ""
	}
	return human.Sentence(human.Capital(replay.Refusal(told))), ""
}

func notLeader(v replay.View, m replay.MachineView, down facts.StepDown) (cause, next string) {
	text, since := m.Node()+" was not the leader", ""
	if down.Led {
		since = "It had stepped down " + human.Duration(m.Since()-down.At) + " earlier" + becauseOf(down) + "."
	}
	switch then := facts.AtEnd(v, m); {
	case then.Leader() == "":
		text += ", and only the leader accepts requests"
	case then.Node(m.Node()).Leader == "":
		text += ", and knew of none"
	}

	cause = JoinSentences(text+".", since)
	if v.Leader() == "" {
		return cause, unelectableSince(v, m)
	}
	return cause, leaderNow(v, m)
}

// becauseOf returns ", because its lease expired", or "".
func becauseOf(down facts.StepDown) string {
	return Around(", because ", WhySteppedDown(down), "")
}

// leaderNow says where the client of a failed call can turn.
func leaderNow(v replay.View, m replay.MachineView) string {
	if leader := v.NewestLeader(); leader != "" {
		return leader + " is the leader now."
	} else if v.Records().Gaps {
		return ""
	}
	return JoinSentences("There is no leader now.", unelectableSince(v, m))
}

// wasDown says how the life of a node ended, before or during a call.
func wasDown(v replay.View, life, call replay.MachineView) string {
	switch {
	case !life.Known():
		return call.Node() + " had not started."
	case life.IsRecovery():
		return call.Node() + " had not started since its recovery."
	case life.Open():
		return call.Node() + " was shutting down."
	}
	how, when := " crashed ", "before it answered"
	if life.StateName() == catalog.Stopped {
		how = " shut down "
	}

	request := "the request"
	if call.Number(catalog.AttrAttempt) > 1 {
		request = "attempt " + attemptNumber(call)
	}
	if ago := call.Born() - life.Since(); ago > 0 {
		when = human.Duration(ago) + " before " + request
	} else if facts.LastMove(life) < call.BornEvent() {
		when = "just before " + request
	}
	return human.Sentence(call.Node() + how + when + Colon(whyEnded(v, life)))
}

func itsTimeout(write replay.MachineView) string {
	if timeout := sm.Time(write.Number(catalog.AttrTimeout)); timeout > 0 {
		return "Its timeout of " + human.Duration(timeout)
	}
	return "Its timeout"
}

// fullBuffer says why a write timed out although raft buffers writes, or returns "".
func fullBuffer(v replay.View) string {
	if size := facts.ApplyBuffer(v); size > 0 {
		return "The buffer of BatchApplyCh=true was full: it holds MaxAppendEntries=" + strconv.Itoa(size) + " writes."
	}
	return ""
}

// timeoutWords says why the timeout of a write has not ended its wait. It is "" if there is none, or the write has ended in time.
func timeoutWords(v replay.View, write replay.MachineView) string {
	stage, its := facts.TimeoutStageOf(v, write), itsTimeout(write)
	switch open := write.Open(); {
	case stage == facts.TimeoutRuns:
		return "The write fails if it cannot enter raft's queue within " + human.Duration(sm.Time(write.Number(catalog.AttrTimeout))) + "."
	case stage == facts.InBuffer && open:
		return its + " no longer applies, because it is in the buffer of BatchApplyCh=true."
	case stage == facts.InBuffer:
		return its + " did not end the wait: it was in the buffer of BatchApplyCh=true, where Apply's timeout no longer counts."
	case stage == facts.TakenInTime && open:
		return "Its timeout no longer applies, because raft has taken it."
	case stage == facts.TakenInTime:
		return its + " did not end the wait: Apply's timeout only counts until raft takes the write."
	}
	return ""
}
