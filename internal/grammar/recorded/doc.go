// Package recorded gives the readers of a run its commands as types, the options of its cluster, and its end.
//
//	if options, ok := recorded.Cluster(timeline); ok {
//		fmt.Println(options.MaxAppendEntries)
//	}
//	cut, ok := recorded.At(timeline, event).Done().(grammar.Cut)
//
// These are no methods of replay.Timeline, because its names are promised to other programs and the types of
// package grammar are not. Any goroutine may call the functions.
//
// recorded.go has the commands. settings.go and bandwidth.go follow the options and rates that commands change. payload.go says
// how many bytes a machine carries and how long they take, if they have a modeled size or a rate makes them take time.
package recorded
