package debuggee

import (
	"runtime"
	"unsafe"

	"golang.org/x/sys/unix"

	"raftscope/engine/internal/peek"
)

// trapExit makes os.Exit print the stacks, for which Go has no hook. A seccomp filter turns the system call into SIGSYS.
// It spares the statuses 0 and 2, which the debuggee and the runtime need. It also spares calls from other addresses,
// because the programs that an app starts inherit it. If the kernel refuses it, an exit leaves no stacks.
func trapExit() {
	from, to := peek.CodeOf("runtime.exit")
	// These are offsets in seccomp_data. On a big-endian system, the filter never matches.
	const call, address, status = 0, 8, 16
	const load, jump = unix.BPF_LD | unix.BPF_W | unix.BPF_ABS, unix.BPF_JMP | unix.BPF_K
	filter := []unix.SockFilter{ // each jump goes to the last instruction
		{Code: load, K: call},
		{Code: jump | unix.BPF_JEQ, K: unix.SYS_EXIT_GROUP, Jf: 7},
		{Code: load, K: address},
		{Code: jump | unix.BPF_JGE, K: uint32(from), Jf: 5},
		{Code: jump | unix.BPF_JGE, K: uint32(to), Jt: 4},
		{Code: load, K: status},
		{Code: jump | unix.BPF_JEQ, K: 0, Jt: 2},
		{Code: jump | unix.BPF_JEQ, K: 2, Jt: 1},
		{Code: unix.BPF_RET, K: unix.SECCOMP_RET_TRAP},
		{Code: unix.BPF_RET, K: unix.SECCOMP_RET_ALLOW},
	}
	addFilter(filter)
}

// addFilter adds a seccomp filter to all threads.
func addFilter(filter []unix.SockFilter) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)
	program := unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	unix.RawSyscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, unix.SECCOMP_FILTER_FLAG_TSYNC, uintptr(unsafe.Pointer(&program)))
}
