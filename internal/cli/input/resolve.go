package input

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/base/plaintext"
	"raftscope/internal/scenario"
	"raftscope/internal/sidejobs/incident"
	"raftscope/internal/sidejobs/incident/serverlog"
	"raftscope/internal/stores/archive"
	"raftscope/internal/stores/magic"
	"raftscope/internal/stores/store"
)

// Resolver finds the files that the arguments of one command stand for. It searches folders, and makes temporary copies of archives,
// compressed files and pipes. All its paths are those that the user knows, and Real leads to their contents. Close removes the copies.
type Resolver struct {
	archive.Copies

	Stdin    io.Reader
	Err      io.Writer                      // gets the warnings
	Terminal bool                           // a cockpit can open, so advice may name one
	Busy     func(arg string) (done func()) // if it is set, it is called around work that can take long

	// Altered has the copies that were made from exports with edited events. A second argument for such an export only finds its copy.
	Altered []string

	piped bool
	read  []string // see NoteRead
}

// Input is what an argument stands for.
type Input struct {
	Arg   string   // as the user typed it
	Kind  Kind     // of Files. A folder or an archive only has its own kind if nothing in it is known
	In    Kind     // Folder or Archive if Files are in one, or else Other
	Files []string // the argument itself, or some files in it

	Ignored  []string // files in it that only have the name of a recording
	Problems []string // sentences about what is cut off or cannot be unpacked

	IsPartial bool // one of the Problems may have cost a file

	stream io.Reader // see Resolver.Text
}

// Name is NameOf its argument.
func (in Input) Name() string { return NameOf(in.Arg) }

// NameOf returns the path that stands for an argument in messages and in Resolver.Real. That must not hide a file.
func NameOf(arg string) string {
	const lineShown = 20 // that includes its checksum and its digest
	switch {
	case arg == Stdin && exists("stdin"):
		return "standard input"
	case arg == Stdin:
		return "stdin"
	case IsLine(arg):
		return human.Clip(arg, lineShown)
	}
	return arg
}

// IsLine reports whether an argument is a shared line, and not the name of a file.
func IsLine(arg string) bool { return scenario.IsShareLine(arg) && !exists(arg) }

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// All is Resolve for each argument. It joins the words into which a mail program has broken a shared line.
func (r *Resolver) All(ctx context.Context, args []string, want ...Kind) (all []Input, err error) {
	for len(args) > 0 {
		words := 1
		for IsLine(args[0]) && words < len(args) && Of(args[words]) == Missing && args[words] != Stdin && !strings.Contains(args[words], ".") {
			words++
		}
		in, err := r.Resolve(ctx, strings.Join(args[:words], ""), want...)
		if err != nil {
			return nil, err
		}
		all, args = append(all, in), args[words:]
	}
	return all, nil
}

// Resolve finds out what an argument is. If a folder or an archive has several kinds, it picks the first that is wanted, or else
// the one that open shows. It only fails if ctx ends, or if a pipe cannot be copied.
func (r *Resolver) Resolve(ctx context.Context, arg string, want ...Kind) (in Input, err error) {
	if line := lineIn([]byte(arg)); line != "" && strings.Contains(arg, " ") && !exists(arg) {
		arg = line
	}
	name := NameOf(arg)
	r.NoteRead(name)
	if outer := r.archiveAround(name); outer != "" {
		if in, err = r.Resolve(ctx, outer); err != nil || in.Kind == Unreadable {
			return in, err
		}
	}
	if r.Busy != nil {
		defer r.Busy(arg)()
	}
	if err := r.SpoolStream(ctx, arg); err != nil {
		return in, err
	}
	in = Input{Arg: arg, Kind: Of(r.Real(name)), Files: []string{name}, Problems: in.Problems, IsPartial: in.IsPartial}
	if in.Kind == Other && IsStream(arg) { // it has no name that could tell
		if text, _ := ReadText(r.Real(name)); text != "" && (!strings.ContainsRune(text, 0) || plaintext.IsText([]byte(text))) {
			in.Kind = BadScenario
		}
	}
	if in.Kind == Unreadable {
		begin, _, _ := archive.Head(r.Real(name), plaintext.HeadSize)
		in.noteFlaw(name, plaintext.CheckHead(begin))
	}
	if in.Kind == Folder || in.Kind == Archive {
		if err := r.search(ctx, &in, want); err != nil {
			return in, err
		}
	}
	r.decompress(ctx, &in)
	in.Problems = slices.Compact(slices.Sorted(slices.Values(in.Problems)))
	return in, ctx.Err()
}

// noteFlaw adds a flaw of a file to the Problems, unless it is nil.
func (in *Input) noteFlaw(path string, flaw *plaintext.Flaw) {
	if flaw != nil {
		in.Problems = append(in.Problems, path+" is "+flaw.What())
	}
}

// archiveAround returns the archive that a path like run.zip/run.rsc leads into, or "".
func (r *Resolver) archiveAround(path string) string {
	for inside := false; path != filepath.Dir(path); path, inside = filepath.Dir(path), true {
		if real := r.Real(path); exists(real) {
			if inside && ofBinary(real) == Archive {
				return path
			}
			break
		}
	}
	return ""
}

// search picks the files of a folder or an archive.
func (r *Resolver) search(ctx context.Context, in *Input, want []Kind) error {
	name := filepath.Clean(in.Name())
	isPlainFolder := in.Kind == Folder && r.Real(name) == name
	var copies *archive.Copies // at first, because an old backup next to the recordings of servers is not worth the wait
	if in.In = Folder; !isPlainFolder {
		in.In, copies = Archive, &r.Copies
		want = slices.Concat(want, []Kind{Database, ServerRecording, Recording}) // logs that are sent with a recording only illustrate it
	}
	found, err := incident.Find(ctx, copies, name)
	in.Kind, in.Files = r.pick(ctx, found, want)
	if isPlainFolder && in.Kind != ServerRecording && len(found.Archives) > 0 {
		copies = &r.Copies
		found, err = incident.Find(ctx, copies, name)
		in.Kind, in.Files = r.pick(ctx, found, want)
	}
	if in.Kind == Other {
		in.Kind = in.In
	}
	if Of(r.Real(name)) == Archive { // it is still packed
		in.Kind, found.Archives = Unreadable, []string{name}
		if len(found.Texts) > 0 {
			in.Problems = append(in.Problems, name+" is compressed text")
		}
	}
	if mayLackScenario := in.Kind == in.In || in.Kind == Scenario; mayLackScenario {
		r.noteFlawedScenarios(in, found.Texts)
	}
	in.Ignored = found.Texts
	for _, other := range found.Others {
		isBrokenArchive := copies != nil && slices.Contains(found.Archives, other.Path)
		in.IsPartial = in.IsPartial || isBrokenArchive
		if other.Role == store.Flawed || isBrokenArchive {
			in.Problems = append(in.Problems, other.Path+" is "+other.What)
		}
		in.Ignored = append(in.Ignored, other.Path)
	}
	in.Ignored = slices.DeleteFunc(in.Ignored, func(path string) bool { return !strings.HasSuffix(path, RecordingEnd) })
	return err
}

// noteFlawedScenarios names the texts that pick has passed over because they have a flaw.
func (r *Resolver) noteFlawedScenarios(in *Input, texts []string) {
	for _, path := range texts[:min(len(texts), textsMax)] {
		if strings.HasSuffix(path, ScenarioEnd) && ResemblesScenario(r.Real(path)) {
			text, _ := ReadText(r.Real(path))
			in.noteFlaw(path, plaintext.Check([]byte(text)))
		}
	}
}

// opened lists the kinds that a folder can stand for. open shows the first that it has.
var opened = []Kind{Database, ServerRecording, Log, Recording, Trace, NDJSON, ShareLine, Scenario}

// textsMax is how many texts a folder may have for pick to look into them. That can mean megabytes of each.
const textsMax = 1000

// pick returns the first kind that was found, and its files. It returns Other if there is none.
func (r *Resolver) pick(ctx context.Context, found store.Found, want []Kind) (Kind, []string) {
	held := map[Kind][]string{Database: found.Stores}
	recordings := slices.Clone(found.Recordings)
	for _, other := range found.Others { // they may be compressed
		recordings = append(recordings, other.Path)
	}
	for _, path := range recordings {
		if kind := ofBinary(r.Real(path)); kind == Recording || kind == ServerRecording {
			held[kind] = append(held[kind], path)
		}
	}
	readTexts := sync.OnceFunc(func() {
		for _, path := range found.Texts {
			isReport := len(found.Recordings) > 0 && filepath.Ext(path) == ".md" // it may quote a log
			if len(found.Texts) <= textsMax && !isReport && ctx.Err() == nil {
				kind := Of(r.Real(path))
				if kind == Log && !incident.IsLog(r.Real(path)) { // only its name says so, and that must not hide other files
					kind = Other
				}
				held[kind] = append(held[kind], path)
			}
		}
	})
	for _, kind := range slices.Concat(want, opened) {
		if kind != Database && kind != Recording && kind != ServerRecording {
			readTexts()
		}
		if len(held[kind]) > 0 {
			return kind, held[kind]
		}
	}
	return Other, nil
}

// decompress makes plain copies of the files that are compressed, and drops those that fail. Logs can be huge, and their reader
// does that by itself.
func (r *Resolver) decompress(ctx context.Context, in *Input) {
	if in.Kind == Log || in.Kind == Unreadable {
		if name := in.Name(); ofBinary(r.Real(name)) != Archive && isCutCompressed(r.Real(name)) {
			in.Problems = append(in.Problems, name+" is "+archive.CutOff)
			in.IsPartial = true
		}
		return
	}
	in.Files = slices.DeleteFunc(in.Files, func(path string) bool {
		err := r.Decompress(ctx, path)
		if err != nil {
			begin, _ := fsutil.ReadHead(r.Real(path), magic.Size) // Decompress has just read it
			_, what := magic.Of(begin)
			in.Problems = append(in.Problems, fmt.Sprintf("%s is %s that cannot be unpacked (%v)", path, what, err))
			in.IsPartial = true
		}
		return err != nil
	})
	if len(in.Files) == 0 && in.Kind != in.In {
		in.Kind = Unreadable
	}
}

func isCutCompressed(path string) bool {
	_, compressed, _ := archive.Head(path, 0)
	if !compressed {
		return false
	}
	_, _, err := archive.Head(path, 4*serverlog.RecognizeSize)
	return errors.Is(err, io.ErrUnexpectedEOF)
}

// Line returns the shared line of an input. name is one of its Files.
func (r *Resolver) Line(in Input, name string) string {
	if IsLine(in.Arg) {
		return in.Arg
	}
	text, _ := ReadText(r.Real(name))
	return lineIn([]byte(text))
}

// Warn prints the problems of inputs that a command uses anyway.
func (r *Resolver) Warn(all ...Input) {
	for _, in := range all {
		for _, text := range in.Problems {
			fmt.Fprintln(r.Err, "raftscope: warning:", human.Clean(text))
		}
	}
}
