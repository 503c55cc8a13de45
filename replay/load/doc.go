// Package load reads a recording into a timeline while you already look at it.
//
// So the first events are on the screen while the rest is being read. It can also follow a
// file that another process still writes. From does the same for a run that a Source works out.
//
//	l, err := load.Open(path, load.Options{Follow: true})
//	defer l.Close()
//	go func() { done <- l.Run(ctx) }()
//	view := l.Timeline().View() // at any time, from any goroutine
//	p := l.Progress()           // also at any time
package load
