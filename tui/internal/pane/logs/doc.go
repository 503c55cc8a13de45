// Package logs draws the logs of all nodes next to each other: entries run down, nodes across. While an election decides what
// becomes of them, a table below them says who can win.
package logs
