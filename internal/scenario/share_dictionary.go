package scenario

// dictionary has text that is typical of journals. The most common text comes last, where deflate
// needs the fewest bits for it.
//
// Never change it: all lines that begin with rs1 depend on every byte. A new dictionary needs a new
// Prefix.
const dictionary = `BatchApplyCh=true MaxAppendEntries=PreVoteDisabled=true HeartbeatTimeout=ElectionTimeout=LeaderLeaseTimeout=CommitTimeout=
SnapshotThreshold=SnapshotInterval=TrailingLogs=inflight=quiet=off start=off voters=schedule=net=5ms..60ms disk=disk-mode=pipelined
forge n1 terms=1,1,2
start all
disk-queue n1 append
add nonvoter n4
add voter n4 wait
promote n4
demote n2
remove n3
timeouts n1 x0.5
transfer n2 wait
elect n3
snapshot n1 wait
disk n2 full
disk n2 heal
client rate=100 keys=3 set=50 del=5 incr=10 cas=5 append=5 get=30 retry=on node=n1 calls=
client stop
break kind:append node:n1 state:writing once ignore=
break kind:truncate or type:fail and not move:>FAILED
break violation
enable 1
disable 1
delete all
run timeout=3s
delay message all>n1 answers by=100ms p=0.5
duplicate heartbeat n1>all skip=
reorder vote-rpc n2>n3
drop prevote-rpc install-rpc
fail meta n3 with=ENOSPC count=1
hold fsm n1
hold append n2 count=1
drop append-rpc n3>n1
hold append-rpc@last
release append#
release all
clear all
freeze n1
thaw n1
note plan: cut n2 | n1 n3 ; write n2 set demo 2 ; run until last n2 >= 4 timeout=1m ; run until leader n1 or leader n3 timeout=1m ; heal ; run until count truncate n2 DONE > 0 timeout=1m
run until state n1 follower
run until commit all >= 3
run until applied
run until states equal
run until logs equal
run until answered
run until idle
stop n2
crash n1
restart n1
crash n2
restart n2
crash n3
restart n3
cut n1 | n2 n3
cut n2 | n1 n3
cut n3 | n1 n2
heal
read leader get x stale retry wait
write leader incr c
write leader append log
write leader del
write leader cas
write n1 set y 2 wait
advance 10ms
advance 100ms
advance 1s
step append-rpc#
step entry#
step exec#
finish exec#
finish exec@last
cluster nodes=5 seed=
cluster
run until leader
write leader set x 1
step 1
2*step 1
`
