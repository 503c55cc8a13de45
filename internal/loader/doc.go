// Package loader gives the events of a load.Loader to something other than one timeline. That is no method of the loader,
// because its names are promised to other programs.
//
// It also tells the timeline of a recording when its run ended. What hangs makes no events, so that can be long
// after the last one.
package loader
