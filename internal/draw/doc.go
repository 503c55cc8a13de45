// Package draw makes pictures of a run: of a write and everything it caused, of the messages
// between the nodes, and of their logs.
//
//	v := timeline.View()
//	s := draw.Tree(v, v.LastExec().Machine, draw.Options{File: "run.rsc"})
//	err := os.WriteFile("write.svg", s.SVG(draw.Auto), 0o600)
//
// It only decides where things are and how they look. Other packages know what happened: latency for
// [Tree], sequence for [Messages], and logdiff for [Logs]. The words are those of package narrate, so
// the pictures say the same as the cockpit.
//
// A [Scene] holds a picture as a list of shapes, and writes it as SVG or PNG.
//
// Shapes have roles, not colors, so the same scene can be light, dark or gray. Lengths are in
// pixels at 100%, from the top left corner.
//
//	s := &draw.Scene{W: 1200, H: 60}
//	s.Fill(draw.Box{X: 20, Y: 20, W: 100, H: 16}, 2, draw.Disk, "writing 2.81 ms")
//	s.Text(26, 32, "writing", draw.Style{Size: 12.5, Role: draw.OnDisk})
//	err := s.PNG(w, draw.Light, 2)
//
// Both writers use the outlines and widths of Liberation Sans, which has the same widths as Arial
// and Helvetica. So a text takes the same room in every reader, and no browser is necessary.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - tree: the picture of a machine and all that it caused
//   - messages: the picture of the messages between nodes
//   - logs: the picture of the nodes' logs
//   - page: the options, the title and the legend that all pictures share
//   - scene: shapes, colors and fonts, and writing them as SVG or PNG
//   - file: saving pictures, and recognizing the files that raftscope has written
package draw
