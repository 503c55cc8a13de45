package catalog

// EntryDurable is the former name of EntryStored.
//
// Deprecated: Use EntryStored.
const EntryDurable = EntryStored

// The states of the other messages. All messages have the states of AppendRPC.
//
// Deprecated: Use AppendRPCSent and the constants after it.
const (
	HeartbeatSent      = AppendRPCSent
	HeartbeatDelivered = AppendRPCDelivered
	HeartbeatAnswered  = AppendRPCAnswered
	HeartbeatDone      = AppendRPCDone
	HeartbeatRejected  = AppendRPCRejected
	HeartbeatFailed    = AppendRPCFailed

	VoteRPCSent      = AppendRPCSent
	VoteRPCDelivered = AppendRPCDelivered
	VoteRPCAnswered  = AppendRPCAnswered
	VoteRPCDone      = AppendRPCDone
	VoteRPCRejected  = AppendRPCRejected
	VoteRPCFailed    = AppendRPCFailed

	PreVoteRPCSent      = AppendRPCSent
	PreVoteRPCDelivered = AppendRPCDelivered
	PreVoteRPCAnswered  = AppendRPCAnswered
	PreVoteRPCDone      = AppendRPCDone
	PreVoteRPCRejected  = AppendRPCRejected
	PreVoteRPCFailed    = AppendRPCFailed

	InstallRPCSent      = AppendRPCSent
	InstallRPCDelivered = AppendRPCDelivered
	InstallRPCAnswered  = AppendRPCAnswered
	InstallRPCDone      = AppendRPCDone
	InstallRPCRejected  = AppendRPCRejected
	InstallRPCFailed    = AppendRPCFailed

	TimeoutNowSent      = AppendRPCSent
	TimeoutNowDelivered = AppendRPCDelivered
	TimeoutNowAnswered  = AppendRPCAnswered
	TimeoutNowDone      = AppendRPCDone
	TimeoutNowRejected  = AppendRPCRejected
	TimeoutNowFailed    = AppendRPCFailed
)
