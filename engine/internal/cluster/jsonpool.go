package cluster

import "encoding/json"

// refillJSONPool leaves an encoder in the pool of encoding/json. The first call also fills the type caches of json and reflect.
// Only a struct with an unusual type needs all of them.
//
// Raft encodes JSON for each snapshot, and draws random numbers if it finds a cache or the pool empty. So their state is part of
// a run, and must not depend on what the controller has encoded. Without this call, runs with snapshots also draw other numbers
// than their share tokens expect.
func refillJSONPool() {
	type unusual [][]struct{}
	json.Marshal(struct{ Field []unusual }{}) // it cannot fail
}
