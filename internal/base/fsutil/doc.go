// Package fsutil creates temporary files that even a killed process does not leave behind.
//
// It also takes advisory locks on files. It never waits. A lock lasts until Unlock, or until the file is closed or its
// process ends.
//
// It works on descriptors, because an os.File makes further system calls, and closes itself when it is collected.
//
// It also opens files and folders that come from outside.
//
// It only reads. It never waits for a pipe or a device, and it limits what it keeps in memory.
//
// It also writes files and folders that appear when they are complete.
//
// If a write fails or the process is killed, what was there stays as it was.
package fsutil
