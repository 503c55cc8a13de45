// Package overview shows a whole run in one line, its [Outline]: who led when, and what failed. Reading a growing run
// again only costs as much as what is new. A long run has no timeline with all events, so each of its windows leaves a [Digest].
//
// outline.go and digest.go have these two types. Code that only asks who led when uses [Leaders], from leaders.go.
package overview
