package engine

import (
	"os"
	"os/exec"
	"runtime"
	"unsafe"

	"golang.org/x/sys/windows"

	"raftscope/engine/internal/peek"
)

// startChild starts a debuggee that ends with this process. It has its own process group, so that Ctrl-C in the console
// does not reach it. Call untie after it has exited.
func startChild(cmd *exec.Cmd, _, _ bool) (untie func(), err error) {
	cmd.SysProcAttr.CreationFlags |= windows.CREATE_NEW_PROCESS_GROUP // rawio.PassOutput has set other attributes
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	// Windows kills the processes of this job when our handle closes. The next debuggee removes the folder. If a sandbox
	// forbids jobs, a debuggee still exits when its input ends, unless it hangs.
	job, _ := windows.CreateJobObject(nil, nil)
	var limits windows.JOBOBJECT_EXTENDED_LIMIT_INFORMATION
	limits.BasicLimitInformation.LimitFlags = windows.JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE
	setJobInformation.Call(uintptr(job), windows.JobObjectExtendedLimitInformation, uintptr(unsafe.Pointer(&limits)), unsafe.Sizeof(limits))
	cmd.Process.WithHandle(func(process uintptr) { windows.AssignProcessToJobObject(job, windows.Handle(process)) })
	return func() { windows.CloseHandle(job) }, nil
}

var (
	kernel32          = windows.NewLazySystemDLL("kernel32.dll")
	setJobInformation = kernel32.NewProc("SetInformationJobObject")
	suspendThread     = kernel32.NewProc("SuspendThread")
	getThreadContext  = kernel32.NewProc("GetThreadContext")
	setThreadContext  = kernel32.NewProc("SetThreadContext")
)

// askForStacks makes a busy Go program print its stacks and exit. Windows has no signal for that. But the thread that runs
// can be made to call runtime.abort, in the way that Go itself preempts it. Session.Close kills a program that is not busy.
func askForStacks(p *os.Process) {
	all, err := windows.CreateToolhelp32Snapshot(windows.TH32CS_SNAPTHREAD, 0)
	if err != nil {
		return
	}
	defer windows.CloseHandle(all)
	thread := windows.ThreadEntry32{Size: uint32(unsafe.Sizeof(windows.ThreadEntry32{}))}
	for err = windows.Thread32First(all, &thread); err == nil; err = windows.Thread32Next(all, &thread) {
		if int(thread.OwnerProcessID) == p.Pid && runtime.GOARCH == "amd64" {
			abortThread(p, thread.ThreadID)
		}
	}
}

// threadContext is the CONTEXT of amd64 (winnt.h). It must be aligned to 16 bytes, as Go's heap aligns objects of its size.
type threadContext struct {
	_     [48]byte
	parts uint32
	_     [100]byte
	sp    uintptr
	_     [88]byte
	pc    uintptr
	_     [976]byte
}

// abortThread makes a thread call runtime.abort if it runs Go code. Its process has the same addresses as ours, because
// Windows maps a program only once.
func abortThread(p *os.Process, id uint32) {
	const contextControl = 0x100001
	thread, err := windows.OpenThread(windows.THREAD_SUSPEND_RESUME|windows.THREAD_GET_CONTEXT|windows.THREAD_SET_CONTEXT, false, id)
	if err != nil {
		return
	}
	defer windows.CloseHandle(thread)
	suspendThread.Call(uintptr(thread))
	defer windows.ResumeThread(thread)
	c := &threadContext{parts: contextControl}
	getThreadContext.Call(uintptr(thread), uintptr(unsafe.Pointer(c)))
	abort, _ := peek.CodeOf("runtime.abort")
	if abort == 0 || runtime.FuncForPC(c.pc) == nil {
		return
	}
	caller := c.pc + 1 // a traceback shows the line before a return address
	c.sp, c.pc = c.sp-unsafe.Sizeof(caller), abort
	p.WithHandle(func(process uintptr) {
		if windows.WriteProcessMemory(windows.Handle(process), c.sp, (*byte)(unsafe.Pointer(&caller)), unsafe.Sizeof(caller), nil) == nil {
			setThreadContext.Call(uintptr(thread), uintptr(unsafe.Pointer(c)))
		}
	})
}

// continueStopped does nothing: this system has no signal that stops a process.
func continueStopped(*os.Process) {}
