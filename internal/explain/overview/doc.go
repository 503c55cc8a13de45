// Package overview shows a whole run in one line: who led when, and what failed. Reading a growing run
// again only costs as much as what is new.
package overview
