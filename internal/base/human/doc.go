// Package human makes text for people: plurals, durations, sizes, wrapped lines and tables. It also
// cleans text from outside, so that it cannot control a terminal.
package human
