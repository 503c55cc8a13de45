// Package readback checks raftscope's exports with the libraries and programs that they are for.
//
// Its tests run the real program, read each format back, and compare counts, times and links with the recording. It is a module of
// its own, because these libraries are large.
package readback
