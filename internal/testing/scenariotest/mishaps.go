package scenariotest

import (
	"fmt"
	"strings"
)

// Mishaps are the ways in which a write on n1 meets trouble. WRITE sends it, and SENT runs until its requests have left.
var Mishaps = []string{
	"WRITE",
	"cut n1 > n2 ; cut n3 > n1 ; WRITE",
	"cut n1 for=3s ; WRITE",
	"WRITE ; SENT ; cut n1 for=3s",
	"WRITE ; SENT ; crash n1 ; advance 3s ; restart n1",
	"drop append-rpc n1>n2 count=2 ; drop append-rpc n1>n3 answers count=1 ; WRITE ; advance 5ms ; WRITE",
	"crash n2 ; crash append n3 before count=1 ; WRITE ; advance 300ms ; restart n2",
	"hold append-rpc n1>n2 ; hold append-rpc n1>n3 answers ; WRITE ; advance 700ms ; release all",
	"delay append-rpc n1>n2 by=700ms count=1 ; delay append-rpc n1>n3 answers by=700ms count=1 ; WRITE",
	"duplicate append-rpc n1>n2 count=1 by=5ms ; WRITE",
	"delay append n2 by=200ms count=1 ; delay append n3 by=90ms count=1 ; WRITE",
	"hold append n2 ; hold append n3 ; WRITE ; advance 20ms ; WRITE ; advance 600ms ; release all",
	"cut n1 for=3s ; delay truncate n1 by=80ms ; drop vote-rpc count=1 ; WRITE",
	"cut n1 for=3s ; fail truncate n1 count=6 ; WRITE",
	"disk n2 full ; disk n3 full ; WRITE",
	"reload TrailingLogs=0 ; cut n3 for=400ms ; drop install-rpc count=1 ; WRITE ; advance 200ms ; snapshot n1 wait",
}

// Mishap returns a scenario with one of the Mishaps. Later rounds through them have more nodes, and then retransmission.
func Mishap(seed int) string {
	round := seed / len(Mishaps)
	nodes := []int{3, 5, 3, 7}[round%4]
	retransmit := []string{"off", "off", "on"}[round%3]
	words := strings.NewReplacer("WRITE", "write n1 set x 1", "SENT", "run until kind:append-rpc state:sent ; advance 100us")
	return fmt.Sprintf("cluster leader=n1 nodes=%d seed=%d retransmit=%s\nrun until leader ; advance 200ms ; run until idle\n%s ; advance 6s",
		nodes, seed+1, retransmit, words.Replace(Mishaps[seed%len(Mishaps)]))
}
