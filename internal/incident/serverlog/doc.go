// Package serverlog reads the logs of servers that use hashicorp/raft, and tells what happened.
//
// Read works in steps:
//
//  1. It finds raft's lines, whatever wraps them (package envelope), and gives each a Kind (wording.go).
//     Of the other lines, it keeps deaths, failed starts and errors about raft (alarm.go, blame.go).
//  2. It folds repeats, and thins out the most frequent lines if there are too many (fold.go).
//  3. It decides which server wrote a line, and which server a line mentions (hosts.go, group.go, who.go).
//  4. It follows each server's role, and marks the gaps (roles.go).
//  5. It aligns the clocks where the lines allow it (clock.go).
//  6. It looks for findings (find.go).
//
// It knows the wording of raft 1.0.0 to 1.7.3.
package serverlog
