// Package instants says what happened at an instant, and why:
//
//	from, to := narrate.Bounds(t, i)
//	fmt.Println(instants.Tell(t, from, to))
package instants
