// Package cluster draws the region that is above most views: a row for each node, with its role,
// its log and what it is doing.
package cluster
