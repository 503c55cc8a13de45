// Package knownbugs says which known bugs of hashicorp/raft explain what went wrong in a run.
//
// Each [RaftBug] has a scenario and leaves traces in the events. [Diagnose] looks for these traces. What they do not explain
// is new. JSON, the scenarios and the comments here also call a known bug a finding.
//
// # Add a known bug
//
//  1. Add its scenario to testdata/scenarios/findings. The comment of the root package has the steps.
//  2. Describe it in a file like bug_torn_vote.go, and list it: All in bug.go.
//  3. Write its detector in its file. Look for the mechanism in the events, not for the fault that triggers it.
//  4. Add a near miss and a variation to internal/explain/knownbugs/testdata/damage.txtar.
//  5. Write its entry in gallery.go, and its line at fault in gallery_code.go.
//
// Then read its screens, update the manual, and try it on the other releases of raft:
//
//	go test ./tui -run TestEveryBug/NAME -v
//	go test ./internal/cli -run Docs -update
//	go test ./internal/testing/releases -build all -update
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - bug: the list of known bugs, and the description and the detector of each
//   - violation: what went wrong in a run, and the cluster at that moment
//   - diagnose: what explains a violation: a known bug, a user, an earlier violation, or nothing
//   - app: failures of the user's state machine and handlers, with advice
//   - summary: diagnoses in words, and what to do about a new violation
//   - gallery: how the gallery shows each bug, and where its faulty code is
package knownbugs
