// Package entries reads and draws log entries. It only looks at those that are on the screen, so
// it is as fast in a log of 100,000 entries as in a short one.
package entries
