//go:build !unix

package datadir

import "time"

// lock does nothing. On this system, the open database already cannot be removed.
func lock(string) error { return nil }

// abandonedAge is the age at which a folder is removed. There are no locks to check.
const abandonedAge = 7 * 24 * time.Hour

func isAbandoned(_ string, age time.Duration) bool { return age > abandonedAge }
