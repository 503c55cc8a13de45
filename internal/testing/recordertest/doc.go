// Package recordertest makes events for tests, without running a cluster. It has
// a small script language in Go and one typical workload. A script may contain
// events that no real run would have, so that tests can check how readers handle
// them.
package recordertest
