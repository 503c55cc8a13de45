// Package html writes a run as one HTML file, for somebody who has only a browser.
//
//	page, err := html.New(ctx, timeline.View(), html.Source{Name: "run.rsc"})
//	err = page.Write(w)
//
// It only decides what is on the page, and where. The words and pictures come from the packages periods, health, narrate, report, latency and
// draw, so the page says the same as the cockpit.
//
// A run can have any length. One pass sums it up, and lists the machines that may get a tree: see run.go. Then fill.go loads only the
// trees that fit. A short run takes the same way, as one part that is already loaded.
//
// The page is complete without its script, which adds search and keys. It loads nothing, and its Content-Security-Policy allows
// only its own style sheet and script. So there are no style attributes: bars are SVG, with their places in percent.
//
// All text from a recording passes through clean, and is then escaped by html/template. Pictures are escaped by package draw.
package html
