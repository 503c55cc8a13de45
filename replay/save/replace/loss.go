package replace

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"path/filepath"
	"strings"
	"unicode/utf8"

	"raftscope/internal/base/fsutil"
	"raftscope/recorder/wire"
	"raftscope/replay/save"
	"raftscope/replay/window"
)

var errUnreadable = errors.New("the new file cannot be read back")

// readBack returns a draft as a reader sees it, or nil if it is not the recording of a run. It fails if its frames have not reached
// the file intact.
func readBack(draft string) (*save.File, error) {
	if !hasMagic(draft) {
		return nil, nil
	}
	if _, intact := window.Fingerprint(draft, true); !intact {
		return nil, errUnreadable
	}

	run, err := save.Open(draft)
	switch {
	case errors.Is(err, wire.ErrServer):
		return nil, nil
	case err != nil:
		return nil, errUnreadable
	case run.Unreadable != nil:
		run.Close()
		return nil, errUnreadable
	}
	return run, nil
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

	// Damage can leave nothing of a recording but its name. It never turns one into text.
	isText := !bytes.Contains(head, []byte{0}) && utf8.Valid(head)
	isWreck := strings.EqualFold(filepath.Ext(path), ".rsc") && !isText
	return isWreck || bytes.HasPrefix(head, []byte(wire.Magic)) || bytes.Contains(head, []byte(wire.FrameMagic))
}

// replacementLoss is what would be gone if a draft replaced a file.
type replacementLoss struct {
	because string // see Aside
	values  bool
	isPlain bool // the file only has an intact run of the embedded cluster
}

const unreadable = "this raftscope cannot read it"

// lossOf compares the file at a path with the result of readBack. In doubt, it reports a loss.
func lossOf(ctx context.Context, draft *save.File, path string, removed save.Inventory) replacementLoss {
	old, err := save.Open(path)
	switch {
	case errors.Is(err, wire.ErrServer):
		return replacementLoss{because: "it is the recording of a server"}
	case err != nil:
		return replacementLoss{because: unreadable}
	}
	defer old.Close()

	lost := replacementLoss{values: draft != nil && draft.CutsMoreThan(old)}
	switch {
	case !old.Intact():
		lost.because = "it is damaged" // a later release, or a person, may get more out of it
	case !old.Complete():
		lost.because = "it is not closed" // its writer may be a release that claims no files
	default:
		lost.because, err = whyKeep(ctx, draft, old, removed)
		lost.isPlain = err == nil && isPlain(ctx, old)
	}

	if err != nil {
		lost.because = unreadable
	}
	return lost
}

// whyKeep says why an intact recording must stay if a draft replaces it, apart from its payload, or returns "".
func whyKeep(ctx context.Context, draft, old *save.File, removed save.Inventory) (string, error) {
	if draft == nil {
		all := old.Inventory()
		all.Run = len(all.Branches) == 0
		return "it has " + all.Brief(), nil
	}

	gone, err := draft.Lacks(ctx, old)
	if err != nil {
		return "", err
	}
	if gone := gone.Without(removed); !gone.Empty() {
		return "it has " + gone.Brief(), nil
	}

	if demotes, err := draft.DemotesRunOf(ctx, old); demotes || err != nil {
		return "another build has recorded it", nil
	}
	return "", nil
}
