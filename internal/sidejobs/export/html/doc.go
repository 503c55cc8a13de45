// Package html writes a run as one HTML file, for somebody who has only a browser.
//
//	page, err := html.New(ctx, timeline.View(), html.Source{Name: "run.rsc"})
//	err = page.Write(w)
//
// It only decides what is on the page, and where. The words and pictures come from the packages periods, health, narrate, report, latency and
// draw, so the page says the same as the cockpit.
//
// A run can have any length. One pass sums it up, and lists the machines that may get a tree: see run.go. Then tree_budget.go loads only the
// trees that fit. A short run takes the same way, as one part that is already loaded.
//
// The page is complete without its script, which adds search and keys. It loads nothing, and its Content-Security-Policy allows
// only its own style sheet and script. So there are no style attributes: bars are SVG, with their places in percent.
//
// All text from a recording passes through clean, and is then escaped by html/template. Pictures are escaped by package draw.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - page: the page as a whole, with its assets, texts, links and pictures
//   - run: the one pass over the run, and the machines that may get a tree
//   - summary: the headline, the facts, the findings, the notes, and where the time of the writes went
//   - overview: the chart of the whole run, with a lane for each node
//   - periods: the table of periods
//   - tree: the trees, with their rows, bars and groups, and which of them fit on the page
//   - logs: the nodes' logs at the end, and raft's own warnings
//   - glossary: the kinds of machines and their states
package html
