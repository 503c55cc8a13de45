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
// It also says how many bytes a machine of a simulated run carries, and how long they take. It only does so where they
// matter: they have a modeled size, or a rate makes them take time.
package recorded
