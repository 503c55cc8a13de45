package scenariotest

const settledOnN1 = "\nrun until leader ; run until logs equal and idle\n"

// PowerCuts has a scenario without expectations for each thing that a power cut can do. More lines may follow each.
var PowerCuts = map[string]string{
	"repaired": "cluster leader=n1" + settledOnN1 + `disk n2 nosync ; write n1 set x 1 x2 wait ; advance 100ms
		crash n2 power ; restart n2 ; run until states equal`,

	"while down": "cluster leader=n1" + settledOnN1 + `disk n2 nosync ; write n1 set x 1 wait ; advance 100ms
		crash n2 ; advance 100ms ; crash n2 power ; restart n2 ; run until states equal`,

	"truncation": "cluster leader=n1" + settledOnN1 + `cut n1 ; write n1 set x 1 x3 ; advance 4s ; disk n1 nosync ; heal
		run until logs equal ; advance 100ms ; crash n1 power ; restart n1 ; run until logs equal`,

	"compaction": "cluster leader=n1 TrailingLogs=1" + settledOnN1 + `disk n2 nosync ; write n1 set x 1 x4 wait ; advance 200ms
		snapshot n2 wait ; crash n2 power ; restart n2 ; write n1 set y 1 wait ; run until states equal
		crash n2 ; restart n2 ; run until states equal`,

	"flushed": "cluster leader=n1" + settledOnN1 + `disk all nosync flush=4s ; write n1 set x 1 wait ; crash all ; restart all
		advance 5s ; crash all power ; restart all ; run until leader ; read leader get x wait`,

	"one node": "cluster leader=n1" + settledOnN1 + `disk n2 nosync ; cut n3 ; write n1 set x 1 wait ; crash n2 power
		heal ; cut n1 ; restart n2 ; advance 5s ; heal ; advance 5s ; read leader get x wait`,

	"all nodes": "cluster leader=n1" + settledOnN1 + `disk all nosync ; write n1 set x 1 wait ; advance 100ms
		crash all power ; restart all ; advance 4s ; read leader get x wait`,

	// Only the second cut takes the copy that x=2 needs.
	"three cuts": "cluster leader=n1" + settledOnN1 + `disk n3 nosync ; write n1 set x 1 wait ; advance 100ms
		crash n3 power ; restart n3 ; run until states equal
		disk n2 nosync ; cut n3 ; write n1 set x 2 wait ; crash n2 power ; advance 10ms ; crash n3 power
		heal ; cut n1 ; restart n2 n3 ; advance 5s ; read leader get x wait`,

	// The leader repairs what the first cut has broken.
	"second try": "cluster leader=n1" + settledOnN1 + `disk n3 nosync ; cut n2 ; write n1 set x 1 wait
		crash n3 power ; heal ; restart n3 ; advance 2s
		disk n2 nosync ; cut n3 ; write n1 set x 2 wait ; crash n2 power ; heal ; cut n1 ; restart n2 ; advance 5s`,

	"vote": `cluster leader=n1
		disk n2 nosync ; cut n3 ; run until leader n1 ; write n1 set x 1 wait ; crash n2 power
		heal ; cut n1 ; restart n2 ; advance 20ms ; timeout n3 ; run until leader n3 ; write n3 set x 2 wait ; heal ; advance 5s`,

	"stale match": "cluster leader=n1 nodes=5" + settledOnN1 + `disk n2 nosync ; cut n4 n5 | n1 n2 n3 ; hold append n3
		write n1 set x 1 ; advance 30ms ; crash n2 power ; clear 1 ; advance 30ms`,

	// Raft restores the first snapshot, because it has the higher term. But the second one has compacted the log.
	"panic": `cluster nodes=1 TrailingLogs=1
		disk n1 nosync ; run until leader ; crash n1 ; restart n1 ; run until leader ; write n1 set x 1 wait ; snapshot n1 wait
		crash n1 power ; restart n1 ; run until leader ; write n1 set x 2 x4 wait ; snapshot n1 wait ; crash n1 ; restart n1 ; advance 1s`,

	// The snapshots are of term 3, and the nodes return to term 1.
	"snapshot": `cluster leader=n1 TrailingLogs=1
		disk all nosync ; run until leader ; transfer n2 wait ; run until leader n2 ; write n2 set x 1 x5 wait ; advance 200ms
		snapshot all wait ; advance 200ms ; crash all power ; disk all heal ; restart n1 n2 ; run until leader
		write leader set y 2 wait ; advance 1s ; crash leader ; restart n3 ; run until leader n3 ; advance 1s`,
}
