// Debug is raftscope with the lock service inside.
package main

import (
	"raftscope/examples/locks/locksim"
	"raftscope/sim"
	"raftscope/sim/cli"
)

func main() {
	sim.Use(locksim.App)
	cli.Main()
}
