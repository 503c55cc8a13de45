package app

import "unsafe"

// Unlabeled runs f without the caller's pprof labels. The goroutines that a twin starts would otherwise be listed as those
// of the node that has called it.
func Unlabeled(f func()) {
	defer setLabels(labels())
	setLabels(nil)
	f()
}

// LabelSet identifies the caller's pprof labels. Goroutines inherit the set of the one that starts them.
func LabelSet() unsafe.Pointer { return labels() }

// Package pprof cannot read a goroutine's labels. Go keeps these symbols for programs that link to them (go.dev/issue/67401).

//go:linkname labels runtime/pprof.runtime_getProfLabel
func labels() unsafe.Pointer

//go:linkname setLabels runtime/pprof.runtime_setProfLabel
func setLabels(unsafe.Pointer)
