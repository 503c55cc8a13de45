// Package vtime draws the random durations of a run. Each link, disk, state machine and client has
// its own random stream, so none of them changes what another one draws.
//
// It has no clock. Inside the engine's bubble, package time itself is virtual.
package vtime
