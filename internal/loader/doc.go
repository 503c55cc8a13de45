// Package loader has the controls of a load.Loader that only raftscope uses.
//
//   - controls.go gives a loader's events to something other than one timeline, such as the windows of a long run.
//   - end.go tells a timeline when its run ended. What hangs makes no events, so that can be long after the last one.
package loader
