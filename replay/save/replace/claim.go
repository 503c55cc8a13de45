package replace

import (
	"context"
	"errors"
	"os"
	"time"

	"raftscope/internal/base/awake"
	"raftscope/internal/base/fsutil"
	"raftscope/replay/save"
)

// ErrBusy means that a recorder or another replacement has claimed the file.
var ErrBusy = errors.New("the file is being recorded or saved")

// How long a replacement waits for another one, and how often it looks.
const (
	claimWaitMax = 5 * time.Second
	claimPoll    = 20 * time.Millisecond
)

// Check fails with save.ErrReadOnly or ErrBusy if no recording may replace the file at a path.
func Check(ctx context.Context, path string) error {
	release, err := claim(ctx, path)
	release()
	return err
}

// claim keeps other replacements away from the file at a path, and fails like Check. It waits for another replacement, but not for
// a recorder, which can run for hours. release is never nil.
func claim(ctx context.Context, path string) (release func(), err error) {
	ctx, cancel := awake.WithTimeout(ctx, claimWaitMax)
	defer cancel()

	for {
		release, err = tryClaim(path)
		if !errors.Is(err, ErrBusy) || ctx.Err() != nil || !isClosed(path) {
			return release, err
		}
		release()
		time.Sleep(claimPoll)
	}
}

// tryClaim is claim without waiting.
func tryClaim(path string) (release func(), err error) {
	release = func() {}
	info, err := os.Lstat(path)
	switch {
	case err != nil, !info.Mode().IsRegular():
		return release, nil
	case info.Mode().Perm()&0o222 == 0:
		return release, save.ErrReadOnly
	}

	release, err = fsutil.ClaimPath(path)
	if err != nil {
		return release, ErrBusy
	}
	return release, nil
}

func isClosed(path string) bool {
	file, err := save.Open(path)
	if err != nil {
		return false
	}
	defer file.Close()

	return file.Complete()
}
