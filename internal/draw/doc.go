// Package draw makes pictures of a run: of a write and everything it caused, of the messages
// between the nodes, and of their logs.
//
//	v := timeline.View()
//	s := draw.Tree(v, v.LastExec().Machine, draw.Options{File: "run.rsc"})
//	err := os.WriteFile("write.svg", s.SVG(scene.Auto), 0o644)
//
// It only decides where things are and how they look. Other packages know what happened: latency for
// [Tree], sequence for [Messages], and logdiff for [Logs]. The words are those of package narrate, so
// the pictures say the same as the cockpit. Package scene writes them as SVG or PNG.
package draw
