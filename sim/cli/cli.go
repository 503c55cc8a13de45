// Package cli turns a program into raftscope, with your own state machine in its clusters.
//
// [Main] is its only name. Call it after [raftscope/sim.Use]:
//
//	func main() {
//		sim.Use(app)
//		cli.Main()
//	}
//
// The cockpit, explore, and scenarios that have a "write NODE apply" run the app. Other scenarios, lessons and
// bug pages keep the built-in store.
//
// It is separate from package sim, so that tests need none of the terminal and export libraries.
package cli

import (
	"os"

	"raftscope/internal/cli"
)

// Main runs the command in os.Args, and exits with its status. Each cluster starts the program again, so code
// before sim.Use runs again too.
func Main() { os.Exit(cli.Main()) }
