package replace

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"io"
	"path/filepath"

	"raftscope/internal/base/fsutil"
)

// backupReceipt proves that a backup is the plain run that raftscope has set aside last, and that nobody has touched it since. It is a
// hidden file next to the recording, so it needs neither a home directory nor a change to the backup. Without it, the backup stays.
type backupReceipt struct {
	Format   string `json:"format"`
	Name     string `json:"name"`     // of the backup, without its directory
	Modified int64  `json:"modified"` // Unix time in ns. It tells the backup from a copy that the user has put in its place
	SHA256   string `json:"sha256"`
}

const (
	receiptFormat   = "raftscope backup 1"
	receiptBytesMax = 4096
)

// receiptPath returns where the receipt for the backup of a recording is.
func receiptPath(recording string) string {
	dir, name := filepath.Split(recording)
	return dir + "." + name + ".raftscope"
}

// receiptFor describes a backup as it is now.
func receiptFor(backup string) (backupReceipt, error) {
	file, info, err := fsutil.OpenRegular(backup)
	if err != nil {
		return backupReceipt{}, err
	}
	defer file.Close()

	hash := sha256.New()
	_, err = io.Copy(hash, file)
	return backupReceipt{receiptFormat, filepath.Base(backup), info.ModTime().UnixNano(), hex.EncodeToString(hash.Sum(nil))}, err
}

func (r backupReceipt) names(backup string) bool { return r.Name == filepath.Base(backup) }

func (r backupReceipt) proves(backup string) bool {
	now, err := receiptFor(backup)
	return err == nil && now == r
}

// readReceipt returns the receipt of a recording. It is zero if there is none, or if another file has its name.
func readReceipt(recording string) (r backupReceipt) {
	data, _ := fsutil.ReadHead(receiptPath(recording), receiptBytesMax)
	err := json.Unmarshal(data, &r)
	if err != nil || r.Format != receiptFormat {
		return backupReceipt{}
	}
	return r
}

// writeReceipt lets the next plain run of a recording replace a backup. It only overwrites another receipt.
func writeReceipt(recording, backup string) error {
	r, err := receiptFor(backup)
	if err != nil {
		return err
	}

	data, _ := json.Marshal(r) // strings and numbers cannot fail
	hasReceipt := readReceipt(recording) != backupReceipt{}
	return fsutil.WriteBytes(receiptPath(recording), hasReceipt, append(data, '\n'))
}

// voidReceipt removes the receipt for an earlier file with the name of a new backup. The user may have moved that very file back.
func voidReceipt(recording, backup string) {
	if readReceipt(recording).names(backup) {
		fsutil.Remove(receiptPath(recording))
	}
}
