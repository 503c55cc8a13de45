package engine

import "golang.org/x/sys/unix"

// park makes a thread that is stopped in a system call sleep forever, even without a tracer. The kernel restarts
// the call when the thread continues, so park replaces it with pause.
func park(tid int) error {
	const restartNoHand = 514 // ERESTARTNOHAND: restart, unless a signal handler runs
	var regs unix.PtraceRegs
	if err := unix.PtraceGetRegs(tid, &regs); err != nil {
		return err
	}
	regs.Orig_rax, regs.Rax = unix.SYS_PAUSE, 1<<64-restartNoHand
	return unix.PtraceSetRegs(tid, &regs)
}
