// Package load reads a recording into a timeline.
//
// Call [Open] and [Loader.Run], and ask your questions of [Loader.Timeline]. The other names serve raftscope itself.
//
// You can use the timeline while Run is still reading, and follow a file that another process still writes:
//
//	l, err := load.Open(path, load.Options{Follow: true})
//	defer l.Close()
//	go func() { done <- l.Run(ctx) }()
//	view := l.Timeline().View() // at any time, from any goroutine
//	p := l.Progress()           // also at any time
package load
