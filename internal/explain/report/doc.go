// Package report writes a page about a write, or about anything else that happened in a run, to paste
// into an issue. Its reader need not know raftscope.
//
//	var survey report.Survey
//	err := survey.Add(ctx, window.OnlyPart(v))
//	m := v.Find(survey.Picked.Operation).Machine
//	page := report.Page(v, m, report.RunSource{File: "run.rsc", Survey: &survey})
//
// The page is Markdown as GitHub shows it. The words come from package narrate. Texts from a recording
// cannot become links, images or mentions. Package markdown adds the pictures, and writes the files.
package report
