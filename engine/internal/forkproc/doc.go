// Package forkproc copies a running cluster's process, together with its folder.
//
// The main process sends an order over a [Link], and gets a [Copy]. The cluster's process takes the
// order with [Orders.Next] and calls [Order.Fork], which returns twice. A copy has a link of its own,
// so it can be copied again. All copies are children of the main process.
//
// Go does not support fork, because a copy has only the calling thread. The runtime still counts on
// the others, and waits forever if it hands its processor to one. It does so in three cases, and the
// cluster's process avoids them all:
//
//   - A processor is idle. But there is only one, and the calling thread has it.
//   - The monitor thread takes the processor from a system call. But a copy has no monitor.
//   - A goroutine locks its thread, or waits for signals. But none does once the cluster runs.
//
// So a copy cannot use os/signal. It must exit when its input or its link ends. If it runs code that
// may hang, it needs [DieWithParent].
//
// All of this depends on the runtime's scheduler. So the package only works where it was tested: see
// [Supported]. To allow another Go release, change the build tags and run TestJumpsBack in package
// scenario with many stories.
package forkproc
