package source

// Blame is the error about an app that has ended or stopped the cluster's process.
type Blame struct {
	Cause    Cause
	At       Frame  // in the app; zero if the process left no stack
	Sentence string // one clean line, with At
	Serves   bool   // the code is that of App.Serve, not the state machine
}

// Error returns the sentence.
func (b *Blame) Error() string { return b.Sentence }

// Cause is what the app has done.
type Cause int

// The causes.
const (
	CauseLock    Cause = iota // it waits for a mutex, which stops virtual time
	CauseOutside              // it uses a channel, WaitGroup or socket from outside the bubble
	CauseHang                 // a call does not return
	CauseExit                 // it calls os.Exit
	CausePanic                // a panic or fatal error that nothing recovers
)
