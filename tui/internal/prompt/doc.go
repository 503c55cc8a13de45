// Package prompt edits the line at a prompt and keeps the history of earlier lines, in a file.
// It does not draw, and does not know what a line means.
package prompt
