package replace

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/wire"
	"raftscope/internal/save"
	"raftscope/internal/window"
)

// draft is the new file as a reader sees it.
type draft struct {
	isRecording bool
	run         *save.File // nil unless it is the recording of a run
}

var errUnreadable = errors.New("the new file cannot be read back")

// readBack fails if a draft is a recording whose frames have not reached the file intact.
func readBack(path string) (draft, error) {
	if !hasMagic(path) {
		return draft{}, nil
	}
	if _, intact := window.Fingerprint(path, true); !intact {
		return draft{}, errUnreadable
	}

	run, err := save.Open(path)
	switch {
	case errors.Is(err, wire.ErrServer):
		return draft{isRecording: true}, nil
	case err != nil, run.Unreadable != nil:
		return draft{}, errUnreadable
	}
	return draft{isRecording: true, run: run}, nil
}

func hasMagic(path string) bool {
	head, _ := fsutil.ReadHead(path, int64(len(wire.Magic)))
	return string(head) == wire.Magic
}

// searched is how many bytes of a file mayBeRecording looks at. A frame of events is much shorter.
const searched = 1 << 20

// mayBeRecording reports whether a file is a recording, has been one before it was damaged, or cannot be read to find out.
func mayBeRecording(path string) bool {
	head, err := fsutil.ReadHead(path, searched)
	switch {
	case errors.Is(err, fs.ErrPermission):
		return true
	case len(head) == 0:
		return false
	}

	isNamedSo := strings.EqualFold(filepath.Ext(path), ".rsc")
	return isNamedSo || bytes.HasPrefix(head, []byte(wire.Magic)) || bytes.Contains(head, []byte(wire.FrameMagic))
}

// whyKeep says why the file at a path must stay if the draft replaces it, or returns "". In doubt, the file stays.
func (d draft) whyKeep(ctx context.Context, path string, removed save.Inventory) string {
	const unreadable = "this raftscope cannot read it"
	if info, err := os.Stat(path); err == nil && info.Size() == 0 {
		return ""
	}

	old, err := save.Open(path)
	switch {
	case errors.Is(err, wire.ErrServer):
		return "it is the recording of a server"
	case err != nil:
		return unreadable
	case !old.Intact():
		return "it is damaged" // a later release, or a person, may get more out of it
	case !old.Complete():
		return "it is not closed" // its writer may be a release that claims no files
	case d.run == nil:
		all := old.Inventory()
		all.Run = len(all.Branches) == 0
		return "it has " + all.Brief()
	}

	gone, err := d.run.Lacks(ctx, old)
	if err != nil {
		return unreadable
	}
	if gone := gone.Without(removed); !gone.Empty() {
		return "it has " + gone.Brief()
	}

	if demotes, err := d.run.DemotesRunOf(ctx, old); demotes || err != nil {
		return "another build has recorded it"
	}
	return ""
}
