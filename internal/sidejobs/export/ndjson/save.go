package ndjson

import (
	"cmp"
	"io"

	"raftscope/recorder"
	"raftscope/replay/save"
	"raftscope/sm"
)

// Save writes the events that r reads into a new recording, which only its owner can read. The same lines give the same bytes. It
// fails with an *Error, with fs.ErrExist if there is a file, or with an error of the system. Then it may leave a part of the recording.
func Save(path string, r *Reader) error {
	defer r.register.Close()
	file, err := recorder.Create(path, recorder.FileOptions{Header: r.header, Copy: true})
	if err != nil {
		return err
	}
	out, one := save.NewWriter(file), make([]sm.Event, 1) // an event can have 16 MiB
	for err = file.WriteKinds(r.kinds); err == nil; {
		if one[0], err = r.Next(); err == nil {
			err = out.Take(one)
		}
	}
	if err == io.EOF {
		err = nil
	}
	file.SetEnd(r.end)
	return cmp.Or(err, file.CloseAs(r.ending))
}
