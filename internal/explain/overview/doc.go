// Package overview shows a whole run in one line: who led when, and what failed. Reading a growing run
// again only costs as much as what is new. [Overview] reads one timeline. A long run has none with all
// events, so its [Outline] is made of a [Digest] of each part.
package overview
