// Package logdiff says how the logs of the nodes differ at a moment.
//
//	var l logdiff.Logs
//	l.Read(t.View(), func(node string) string { return node })
//	fmt.Println(l.Headline().Text) // n3's entries 4–6 conflict with n1's.
//
// It only looks at a few entries, so it is as fast in a log of 100,000 entries as in a short one.
package logdiff
