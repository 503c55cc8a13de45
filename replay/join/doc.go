// Package join makes one history from the recordings of several servers, see package recorder/calls. It puts their clocks on one
// axis, and finds the two ends of each message. It reads the files as streams, so they can be larger than memory.
package join
