package join

import (
	"context"
	"io"

	"raftscope/engine/record/calls"
	"raftscope/recorder/strip/clip"
	"raftscope/recorder/wire"
)

// Strip copies the intact batches of a server's recording without users' data. The copy joins like the original. damaged says that
// something before the last batch is left out, so the copy is damaged there too.
// Strip returns errors of w as they are. All others name the file.
func Strip(ctx context.Context, w io.Writer, path string, limit clip.Limit) (records uint64, damaged bool, err error) {
	var r Run
	defer r.reader.close()
	f, err := r.openFile(path)
	if err != nil {
		return 0, false, err
	}
	if _, err := io.WriteString(w, calls.Magic); err != nil {
		return 0, false, err
	}
	packer, size, budget := wire.Packer{RatioMax: calls.RatioMax}, f.info.Size(), int64(searchMax)
	for at, skipped := int64(len(calls.Magic)), false; at < size && budget > 0 && ctx.Err() == nil; {
		h, frame, err := r.reader.frame(f, at)
		if err == nil && h.Kind != wire.FrameCalls { // nobody knows what it has
			at += wire.FrameHeaderLen + int64(h.Length)
			continue
		}
		if err == nil {
			frame, err = calls.Strip(h, frame, limit)
		}
		if isBad(err) && r.hasMagicAt(f, at) { // another file was appended
			at += int64(len(calls.Magic))
			continue
		}
		if isBad(err) {
			budget, skipped = budget-int64(max(h.Length, h.Unpacked)), true
			if at, err = r.search(f, at+1, size, &budget); err == nil {
				continue
			}
		}
		if err == nil {
			frame, err = packer.Pack(frame)
		}
		if err != nil {
			return records, damaged, f.fail(err)
		}
		if skipped {
			frame = append([]byte(wire.DamageMark), frame...)
		}
		if _, err := w.Write(frame); err != nil {
			return records, damaged, err
		}
		at += wire.FrameHeaderLen + int64(h.Length)
		records += uint64(h.Count)
		damaged, skipped = damaged || skipped, false
	}
	return records, damaged, ctx.Err()
}
