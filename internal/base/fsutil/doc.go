// Package fsutil reads and writes files safely, even if they are hostile or the process is killed.
//
//   - read.go opens files and directories that come from outside. It never waits for a pipe or a device, and it limits what it
//     keeps in memory.
//   - write_*.go write files and directories that only appear when they are complete: [WriteFile], [WriteFolder] and [Set].
//     If a write fails or the process is killed, the old contents stay.
//   - shared*.go let a file be renamed, replaced and removed while it is being read, also on Windows: [OpenShared].
//   - link.go and access_*.go keep what a rename would lose: a symbolic link, and the old file's owner and group.
//   - userfile.go reads and writes the small files that raftscope keeps for a user, such as the settings.
//   - nameless_*.go create temporary files that even a killed process does not leave behind.
//   - lock*.go take advisory locks without waiting. A lock lasts until [Unlock], or until the file is closed. They work on
//     descriptors, because an os.File makes further system calls, and closes itself when it is collected.
package fsutil
