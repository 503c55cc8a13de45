// Package record records a program that is built on hashicorp/raft. It is made to run in production.
//
// You need [Open], [Recorder.NewRaft] and [Recorder.Close]. The other names are optional, and the sections below explain them.
//
// Open a recorder, and let it start raft:
//
//	rec, err := record.Open("n1.rsc", record.Options{})
//	if err != nil {
//		log.Print(err) // continue: rec works, and keeps trying the file
//	}
//	s.recorder = rec
//	s.raft, err = rec.NewRaft(conf, fsm, logs, stable, snaps, trans) // instead of raft.NewRaft
//
// Keep the recorder as long as raft runs, and close it where your server stops:
//
//	s.raft.Shutdown().Error()
//	s.recorder.Close()
//
// Do that on every server. Then copy the files to one machine, and follow your writes across the cluster:
//
//	raftscope replay n1*.rsc n2*.rsc n3*.rsc
//
// docs/your-system/servers.md is the guide to reading them.
//
// # What is recorded
//
// The recorder wraps raft's stores, transport, state machine and logger. It writes down each call, and when it returned.
// So a recording has IDs, addresses, terms, indexes, sizes, errors and raft's log lines. It has no commands, results or contents
// of snapshots. It also has the times in which the process was paused. You can add more:
//
//   - Options.Describe gives each command a label.
//   - [Recorder.Apply] adds the wait in raft's queue, and the error that your client got, also up to 5 s after a shutdown.
//   - [Recorder.Mark] adds a remark.
//
// An error can quote your data. So what raftscope does not know of an error or a log line is cut to its length, like
// "failed to persist snapshot: [31 bytes]: no space left on device". Options.KeepTexts keeps all of it.
//
// To record less, set Options.Sample, or use [Recorder.Off] and [Recorder.On] while the program runs.
//
// # Files
//
// The recorder appends to its file five times a second under load, so kill -9 loses about the last 200 ms. It never calls fsync,
// so a power failure can lose more. A restarted server appends to the same file. All files have mode 0600:
//
//	n1.rsc                            the current file
//	n1.20261226T044012.123Z.rsc       an older one, with the time of its rotation in UTC
//	n1.20261226T045500.007Z.dump.rsc  a dump of the flight recorder
//	.n1.lock                          keeps a second recorder away from this path
//
// Each file opens without the others, and files may overlap. By default, the current file is rotated at 64 MiB or after an hour,
// and all files together have at most 1 GiB. The oldest go first. Dumps stay longer: the newest 100 may take half of the space.
// The recorder only deletes recordings that have exactly these names.
//
// On Linux, macOS and FreeBSD, the files also stop growing when the disk has less than 1 GiB free, or less than a tenth if it is
// small. They may always have 64 MiB, or a hundredth of a small disk. Still, prefer a disk that raft does not use.
//
// # The flight recorder
//
// The recorder also keeps the last 5 minutes in memory, or as much as fits into 16 MiB. It writes them to a dump when:
//
//   - A server loses its leader, or a leader steps down.
//   - One of raft's stores returns an error.
//   - A write takes longer than Options.SlowWrite, if you set that.
//   - The process gets Options.Signal, if you set that.
//   - You call [Recorder.Dump].
//
// For the first three, it waits 5 s to see what follows, and writes at most one dump a minute. If its memory lasts for less than
// two minutes, it writes sooner. A mark in the dump says why. With Options.OnlyDumps, dumps are all that it writes:
//
//	record.Options{OnlyDumps: true, SlowWrite: 100 * time.Millisecond, Signal: syscall.SIGUSR2}
//
// A crash takes the memory with it. To see crashes, keep the continuous file. Raft panics if it cannot store its term. The recorder
// delays that by up to 100 ms, so that the file has the error.
//
// If a wrapped call panics, the file names the method and its entries, but not the panic's value. All recorders of the process get
// up to 1 s to write their files, and then the panic continues.
//
// # HTTP
//
// A Recorder is an http.Handler, see [Recorder.ServeHTTP]. Nothing is served unless you mount it:
//
//	mux.Handle("/debug/raft", rec)
//
//	curl -f -o n1.rsc localhost:6060/debug/raft               # the last minutes
//	curl -f -o n1.rsc 'localhost:6060/debug/raft?seconds=30'  # the next 30 s, even if the recorder is off
//
// # When the disk fails
//
// A running raft never waits for the recorder's disk. If that disk hangs, is slow, full or read-only, up to 8 MiB wait in memory.
// After that, the recorder drops whole batches of operations until the disk has caught up. It counts them in [Recorder.Stats] and
// in the recording, and warns through Options.Logger. The flight recorder still has the newest ones.
//
// Memory is bounded: Options.MemoryMax, plus 8 MiB for a disk that fails, plus 1 to 5 MiB for compression. If the process is too
// busy to compress, up to 16 MiB more wait for that. A download or a dump that is stuck keeps its part of the flight recorder alive.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - recorder: opening and closing a recorder, its options and its statistics
//   - raft: starting a recorded server
//   - life: the recording of one server from its start to its shutdown
//   - apply: proposals
//   - store: the wrappers of the log store, the stable store and the snapshot store
//   - fsm: the wrapper of the state machine
//   - transport: the wrapper of the transport
//   - observer: raft's role and leader
//   - logger: raft's log lines
//   - panics: panics in the application's code
//   - values: turning raft's values into records, within limits
//   - sample: recording only some writes
//   - flight: the flight recorder's dumps, what triggers them, and its HTTP handler
//   - gotest: what only "raftscope go test" records
package record
