package cli

import (
	"errors"
	"fmt"
	"io"
	"path/filepath"

	"github.com/spf13/pflag"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/debugger"
	"raftscope/recorder"
	"raftscope/replay/grammar"
)

// recordFlags are the flags for recording a run.
type recordFlags struct{ debugger.RecordTarget }

func (f *recordFlags) add(flags *pflag.FlagSet) {
	flags.StringVar(&f.Path, "record", "", "record the run into `FILE`, for raftscope replay")
	addPayload(flags, &f.Payload)
	flags.BoolVar(&f.Force, "force", false, "overwrite the FILE of --record")
}

func addPayload(flags *pflag.FlagSet, p *recorder.Payload) {
	flags.Func("payload", "keys/values to `KEEP`: whole (default), off or prefix=BYTES", func(text string) (err error) {
		*p, err = recorder.ParsePayload(text)
		return err
	})
}

// check refuses --payload and --force without --record: the user probably forgot it.
func (f *recordFlags) check(flags *pflag.FlagSet) error {
	if f.Path == "" && flags.Changed("record") {
		return errors.New("--record: got nothing, expected a file")
	}
	for _, name := range []string{"payload", "force"} {
		if f.Path == "" && flags.Changed(name) {
			return fmt.Errorf("--%s needs --record FILE", name)
		}
	}
	return nil
}

// warnOfValues says that another output of the run has what --payload keeps out of its recording.
func (f *recordFlags) warnOfValues(w io.Writer, path string) {
	if _, limited := limitOf(f.Payload); limited {
		say(w, "warning: %s has keys and values, despite --payload", path)
	}
}

// checkInputs fails if the recording would overwrite a file that the run reads.
func (f *recordFlags) checkInputs(scenario *grammar.File) error {
	reads := []string{scenario.Name}
	for _, path := range grammar.FilesRead(scenario.Commands()) {
		reads = append(reads, path, filepath.Join(filepath.Dir(scenario.Name), path))
	}
	return f.checkReads(reads...)
}

// checkReads fails if the recording would overwrite one of some files.
func (f *recordFlags) checkReads(reads ...string) error {
	if fsutil.Overwrites(f.Path, reads...) {
		return fmt.Errorf("--record: this run reads %s, expected another file", f.Path)
	}
	return nil
}

// limitOf returns how many bytes of a user's text stay, if not all do.
func limitOf(p recorder.Payload) (bytes int, limited bool) {
	fmt.Sscanf(p.String(), "prefix=%d", &bytes) // "off" leaves 0
	return bytes, p != recorder.Payload{}
}
