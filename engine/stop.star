# Delve runs this Starlark script after it has attached. delveTarget.writeScripts defines package, file, line and title.

def main():
    set_expr(None, '"%s".attached' % package, "true")
    raw_command("continue")
    for depth, frame in enumerate(stacktrace(-1, 100).Locations):
        if frame.Location.File == file and frame.Location.Line == line:
            dlv_command("frame %d" % depth)
            print(title)
            return
    print("raftscope: this is not the event, because its instant ran in another order. Quit and try again")

# An event is recorded in a call from raft, so raft's frame is never the innermost one. Delve refuses to step
# in such a frame. These commands replace its own: as in gdb, they first let the inner calls return.

def command_next(args):
    """Step over to the next source line of the current frame.

	next [count]"""
    move("next", int(args or "1"))

def command_step(args):
    "Step to the next source line of the current frame, or into a call."
    move("step", 1)

def command_stepout(args):
    "Step out of the current frame."
    move("stepOut", 1)

def move(command, count):
    depth = cur_scope().Frame
    frames = stacktrace(-1, depth).Locations
    start = frames[depth].Location
    if start.PC != frames[0].Location.PC:
        at = return_to(start.PC)
        if at.PC != start.PC:  # a breakpoint, or Ctrl-C
            count = 0
        elif at.Line != start.Line and command != "stepOut":
            count -= 1
    for _ in range(count):
        if resume(command).NextInProgress:  # a breakpoint on another goroutine
            cancel_next()
            break
    dlv_command("frame 0")

def return_to(pc):
    here = "runtime.curg.goid == %d" % state().State.SelectedGoroutine.ID
    if [b for b in breakpoints().Breakpoints if pc in list(b.Addrs)]:  # an address can only have one
        return resume("continue").CurrentThread
    temporary = create_breakpoint({"Addr": pc, "Cond": here}).Breakpoint
    at = resume("continue").CurrentThread
    clear_breakpoint(temporary.ID)
    return at

def resume(command):
    now = raw_command(command).State
    if now.Exited:
        fail("the run has ended before this goroutine got there")
    return now
