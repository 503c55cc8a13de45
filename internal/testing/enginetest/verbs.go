package enginetest

import (
	"testing"

	"raftscope/replay/grammar"
)

// Stage begins a scenario in which the example of any verb works. Only disk-queue needs its pipelined disks.
const Stage = "cluster leader=n1 disk-mode=pipelined\nrun until leader ; write n1 set x 1 wait ; advance 200ms\n"

// EachExample runs a subtest for the example of each verb that can follow Stage. If the verb lasts, it runs
// another one with for=1s. c is the last command of the line.
func EachExample(t *testing.T, test func(t *testing.T, line string, c grammar.Command)) {
	run := func(name, line string) {
		t.Run(name, func(t *testing.T) {
			all := Commands(t, line)
			test(t, line, all[len(all)-1])
		})
	}
	for _, v := range grammar.Verbs() {
		if v.Class != grammar.SetupClass {
			run(v.Name, v.Example)
		}
		if v.Lasts {
			run(v.Name+" for", v.Example+" for=1s")
		}
	}
}
