package debuggee

// reserveMainThread does nothing: a session can stop any thread on Windows.
func reserveMainThread() {}

// prepareSignals does nothing: a debuggee gets none on Windows.
func prepareSignals(string, bool) {}

// allowAttach does nothing: on this system, a process cannot name its debugger.
func allowAttach() {}
