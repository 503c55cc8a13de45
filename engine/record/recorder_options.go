package record

import (
	"os"
	"time"

	"github.com/hashicorp/go-hclog"

	"raftscope/engine/record/spool"
)

// Options say what a Recorder keeps. The zero value is safe in production, and keeps no keys or values.
type Options struct {
	// Name is what you call the server, such as its host name. By default, raftscope derives a name from its ID.
	Name string
	// Off starts with the recorder switched off, until you call On.
	Off bool
	// Describe returns a label for a command, such as "set x". Without it, only the sizes of commands are recorded. A label is cut
	// to 128 bytes. Raft's main goroutine waits for Describe on every server, so keep it fast. It must be safe for concurrent use,
	// and must not change data.
	Describe func(data []byte) string
	// KeepTexts records errors and raft's log lines in full. By default, the parts that raftscope does not know are cut to their
	// lengths, because the errors of your stores and your state machine can quote keys and values.
	KeepTexts bool
	// PayloadOff also drops the labels of Describe, and rounds the sizes of snapshots up to 1 KiB. It overrides KeepTexts.
	PayloadOff bool

	// Sample records one block of 1,000 entries in this many, from the leader's disk to the state machines. Give all servers the
	// same number, and they record the same writes. Elections and errors are always recorded. 0 and 1 record everything.
	Sample int
	// SlowWrite makes the flight recorder write a dump if a command takes longer than this from the log store to the state
	// machine. A follower gets twice raft's CommitTimeout more, because it may learn of a commit that late. 0 means never.
	SlowWrite time.Duration

	// DiskMax is how many bytes all files may have together, including dumps. The default is 1 GiB, and the minimum is 1 MiB.
	// The file is rotated when it has a sixteenth of that.
	DiskMax int64
	// FileAge is the time after which the file is rotated, even if it is small. The default is 1 hour.
	FileAge time.Duration

	// OnlyDumps selects the flight recorder alone. No recording is written until something goes wrong, or you ask for one.
	OnlyDumps bool
	// Window is how far back the flight recorder remembers. The default is 5 minutes.
	Window time.Duration
	// MemoryMax is how many bytes the flight recorder holds. It takes precedence over Window. The default is 16 MiB.
	MemoryMax int
	// Signal makes the flight recorder write a dump, for example syscall.SIGUSR2. By default, the recorder handles no signal.
	Signal os.Signal

	// Logger gets a line before and after each dump, and at most one warning per minute while the recorder cannot write.
	// The default is hclog.Default, which writes to standard error.
	Logger hclog.Logger
}

func (o Options) keepsTexts() bool { return o.KeepTexts && !o.PayloadOff }

func (o Options) forSpool() spool.Options {
	return spool.Options{DiskMax: o.DiskMax, FileAge: o.FileAge, OnlyDumps: o.OnlyDumps, Window: o.Window, MemoryMax: o.MemoryMax, Strip: o.PayloadOff}
}
