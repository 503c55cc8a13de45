// Package predictions has only tests. They hold what package evidence predicts from the files of
// random incidents against what hashicorp/raft then does with copies of these files.
package predictions
