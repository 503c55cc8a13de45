//go:build !linux

package nodedir

import raftboltdb "github.com/hashicorp/raft-boltdb/v2"

// ReleasePages only has an effect on Linux.
func ReleasePages(*raftboltdb.BoltStore) {}
