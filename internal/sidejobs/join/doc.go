// Package join makes one history from the recordings of several servers, see package engine/record/calls. It puts their clocks on one
// axis, and finds the two ends of each message. It reads the files as streams, so they can be larger than memory.
//
//	run, err := join.Open(ctx, paths, join.Options{})
//	defer run.Close()
//	for step, err := range run.Steps(ctx) { ... }
//
// # Files
//
// Open lists the batches of all files by life and number (file_scan.go). So files can be rotated, appended to each other, damaged or
// given twice. It then reads each life once, and keeps a bounded summary (life_survey.go). Of large files, it only reads the part that
// is asked for (file_cut.go).
//
// # Clusters
//
// Files can have several clusters, even with equal IDs and addresses. [Clusters] lists them. The survey collects the evidence
// (cluster_evidence.go), and lives are merged by the strongest first (cluster_partition.go):
//
//  1. Messages: a life is with the sender of its requests. Among several, the one wins that was sending them at that moment.
//  2. Stores: a life that starts with a used store is with the life that has left it.
//  3. Members: lives with a common ID and address in their configurations are together, unless their histories contradict each other.
//  4. A life without any configuration is with the cluster next to it.
//
// # Clocks
//
// The nodes of a test share one clock (clock.go). Otherwise each life has its own monotonic clock, and the wall clock is only used
// where no messages say better.
//
//  1. Both ends of a request can recognize some requests without a clock: by their contents, or by the random rhythm of heartbeats
//     (clock_anchor.go).
//  2. A request is received after it is sent, and answered before its sender has the answer. So each shared one bounds the difference
//     between two clocks (clock_samples.go).
//  3. Clocks drift slowly, so each bound also holds nearby. The middle between the bounds is the estimate, and half their distance is
//     its margin. Bounds that contradict each other prove a pause (clock_fit.go).
//  4. All requests around one of these must agree, or the lives are of different runs (clock_confirm.go).
//  5. The axis advances like the clock of the leader, and the other clocks are mapped to it piece by piece (clock_axis.go).
//  6. Lives that no message ties to the others are placed by their wall clocks and terms (clock_placement.go).
//
// Nothing tells a delay in one direction from an error of the clocks. If requests take 20 ms and responses 2 ms, both seem to take
// 11 ms, and the margin is 11 ms.
//
// # Steps
//
// Steps reads the files again, a second ahead of the step that it returns (step_merge.go). It links a Receive only if a single Send can be
// its cause (step_match.go). If the clocks put a step before its cause, the step waits for it.
//
// # Following
//
// With Options.Follow, a step is returned once all running servers have reported up to its time (follow.go). Only a request with
// several possible causes waits for their answers, for at most that second. Servers that start later are found, and
// join the run unless they are a new cluster (follow_new_lives.go). If two clusters begin to talk, they are opened again as one (follow_regroup.go).
//
// # Events
//
// A server only records raft's calls. [Retrace] repeats the steps for a probe, as if raft ran here (retrace*.go). So a real cluster
// has the same machines and links as a simulated one, from the same code.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - join: opening the recordings, and what a joined run offers
//   - file: scanning and reading the files, cutting them to a part, and stripping users' data
//   - life: what one server has recorded from a start to its end
//   - roster: the servers and their names
//   - cluster: which lives belong to one cluster, and which cluster is opened
//   - clock: aligning the clocks of all lives on one time axis
//   - step: merging the servers' steps, and matching the two ends of each message
//   - follow: following files that running servers still write
//   - retrace: turning the steps into the events of a run
//   - warnings: what the user should know about the files
package join
