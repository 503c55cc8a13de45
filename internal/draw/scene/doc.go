// Package scene holds a picture as a list of shapes, and writes it as SVG or PNG.
//
// Shapes have roles, not colors, so the same scene can be light, dark or gray. Lengths are in
// pixels at 100%, from the top left corner.
//
//	s := &scene.Scene{W: 1200, H: 60}
//	s.Fill(scene.Box{X: 20, Y: 20, W: 100, H: 16}, 2, scene.Disk, "writing 2.81 ms")
//	s.Text(26, 32, "writing", scene.Style{Size: 12.5, Role: scene.OnDisk})
//	err := s.PNG(w, scene.Light, 2)
//
// Both writers use the outlines and widths of Liberation Sans, which has the same widths as Arial
// and Helvetica. So a text takes the same room in every reader, and no browser is necessary.
package scene
