package archive

import (
	"archive/tar"
	"archive/zip"
	"bufio"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftscope/internal/base/fsutil"
)

var extension = regexp.MustCompile(`(?i)\.(tar\.(gz|bz2|zst)|tgz|tbz2?|tzst|tar|zip)$`)

// Stem returns a name without the extension of an archive.
func Stem(name string) string { return extension.ReplaceAllString(name, "") }

// Skipped is a member that was not unpacked, or an archive that is CutOff.
type Skipped struct {
	Path string // as it is shown
	What string // completes "PATH is ..."
}

// CutOff describes a file whose beginning can be used. A tar file that ends between two members only lacks its two empty blocks.
const CutOff = "cut off: it lacks its end, so something may be missing"

// unpackResult is the result of Unpack.
type unpackResult struct {
	archive string
	skipped []Skipped
	err     error
}

// Skipped lists what is missing from the copies of some paths.
func (c *Copies) Skipped(paths ...string) (all []Skipped) {
	for _, a := range c.tried {
		for _, s := range a.skipped {
			overlaps := func(path string) bool { return Within(s.Path, path) || Within(path, s.Path) } // either can be a folder
			if a.err == nil && slices.ContainsFunc(paths, overlaps) {
				all = append(all, s)
			}
		}
	}
	return all
}

// Depth returns how many archives are around a path.
func (c *Copies) Depth(path string) (n int) {
	for _, a := range c.tried {
		if Within(filepath.Dir(path), a.archive) {
			n++
		}
	}
	return n
}

// Unpack copies the members of a zip file, or of a tar file that may be compressed. Then Real takes its path for a folder.
// It only tries each archive once.
//
// It creates only folders and regular files, replaces none, and cannot leave its own folder, whatever the members are called.
// If it fails, it keeps nothing: half of a data folder would look like a server that has lost data. Errors do not name the archive.
func (c *Copies) Unpack(ctx context.Context, archive string) error {
	if i := slices.IndexFunc(c.tried, func(a unpackResult) bool { return a.archive == archive }); i >= 0 {
		return c.tried[i].err
	}
	u := &unpacker{Copies: c, ctx: ctx, archive: archive}
	err := explainEOF(u.unpack())
	c.tried = append(c.tried, unpackResult{archive, u.skipped, err})
	return err
}

// explainEOF words the errors that all formats give for a file that ends too early.
func explainEOF(err error) error {
	if errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, zip.ErrFormat) {
		return errors.New("it is cut off or damaged")
	}
	return err
}

// unpacker unpacks one archive.
type unpacker struct {
	*Copies
	ctx     context.Context
	archive string
	root    *os.Root
	skipped []Skipped
}

// archiveMember is a file in an archive.
type archiveMember struct {
	name   string
	mode   fs.FileMode
	sameAs string // of a hard link: the earlier member with its contents
	data   io.Reader
}

func (u *unpacker) unpack() error {
	file, info, err := fsutil.OpenRegular(u.Real(u.archive))
	if err != nil {
		return err
	}
	defer file.Close()
	return u.Add(u.archive, func(real string) (err error) {
		if err = os.Mkdir(real, 0o700); err == nil {
			u.root, err = os.OpenRoot(real)
		}
		if err != nil {
			return u.writeError(err)
		}
		defer u.root.Close()
		if begins(file, "PK\x03\x04") {
			return u.readZip(file, info.Size())
		}
		in, err := contentsOf(file, info.Size())
		if err != nil {
			return err
		}
		return u.readTar(&endWatcher{Reader: bufio.NewReaderSize(in, 64<<10)})
	})
}

// endWatcher notices a read past the end. Package tar takes that for the end of the archive, even without its empty blocks.
type endWatcher struct {
	io.Reader
	passed bool
}

// Read implements io.Reader.
func (w *endWatcher) Read(p []byte) (int, error) {
	n, err := w.Reader.Read(p)
	w.passed = w.passed || n == 0 && err == io.EOF
	return n, err
}

// The types of GNU tar that package tar takes for regular files.
const (
	gnuFolder    = 'D' // tar -g
	gnuLabel     = 'V' // tar -V
	gnuContinued = 'M' // tar -M
)

func (u *unpacker) readTar(in *endWatcher) error {
	for r := tar.NewReader(in); ; {
		h, err := r.Next()
		switch {
		case err == io.EOF && in.passed:
			u.skipped = append(u.skipped, Skipped{u.archive, CutOff})
			return nil
		case err == io.EOF:
			return u.readPadding(in)
		case err != nil && !errors.Is(err, tar.ErrInsecurePath):
			return err
		case !u.fits(uint64(h.Size)):
			return errTooLarge
		}
		m := archiveMember{name: h.Name, mode: h.FileInfo().Mode(), data: r}
		switch h.Typeflag {
		case tar.TypeLink:
			m.sameAs = h.Linkname
		case tar.TypeXGlobalHeader, gnuFolder, gnuLabel: // like a folder, they have nothing to unpack
			m.mode = fs.ModeDir
		case gnuContinued:
			return errors.New("it continues another volume. Unpack them with tar -M")
		}
		if err := u.take(m); err != nil {
			return err
		}
		if _, err := io.Copy(limitWriter{u.ctx, u.Copies, io.Discard}, r); err != nil { // skipping takes time too
			return err
		}
	}
}

// readPadding reads what follows the end of a tar archive. Only then does gzip verify its checksum.
func (u *unpacker) readPadding(in io.Reader) error {
	const paddingMax = 4 << 20
	rest, err := io.ReadAll(io.LimitReader(in, paddingMax))
	if strings.Trim(string(rest), "\x00") != "" {
		return errors.New("it has more data after its end")
	}
	if errors.Is(err, gzip.ErrHeader) { // in a pipe, BSD's tar also pads the compressed data
		return nil
	}
	return err
}

func (u *unpacker) readZip(file io.ReaderAt, size int64) error {
	r, err := zip.NewReader(file, size)
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) {
		return err
	}
	if u.members+len(r.File) > membersMax {
		return errTooMany
	}
	var total uint64
	for _, f := range r.File {
		if total += f.UncompressedSize64; !u.fits(f.UncompressedSize64) || !u.fits(total) {
			return errTooLarge
		}
		if f.Flags&1 != 0 {
			return errors.New("it needs a password")
		}
	}
	for _, f := range r.File {
		data, err := f.Open()
		if err != nil {
			return err
		}
		err = u.take(archiveMember{name: f.Name, mode: f.Mode(), data: data})
		if data.Close(); err != nil {
			return err
		}
	}
	return nil
}

// litter matches the files that macOS and Windows add.
var litter = regexp.MustCompile(`(?i)^(\._.*|\.DS_Store|Thumbs\.db|desktop\.ini|.*Zone\.Identifier)$`)

// levelsMax limits the folders that one member can create.
const levelsMax = 32

func (u *unpacker) take(m archiveMember) error {
	if u.members++; u.members > membersMax {
		return errTooMany
	}
	name := inside(m.name)
	skip := func(what string) { u.skipped = append(u.skipped, Skipped{filepath.Join(u.archive, name), what}) }
	switch {
	case m.mode.IsDir(), strings.HasSuffix(m.name, `\`), litter.MatchString(filepath.Base(name)):
	case m.mode&fs.ModeSymlink != 0:
		skip("a symbolic link, which is not followed in an archive")
	case !m.mode.IsRegular(): // pipes and devices have no contents
	case strings.Count(name, string(filepath.Separator)) > levelsMax:
		skip("too deep in its archive")
	default:
		switch to, err := u.create(name, m.sameAs); {
		case errors.Is(err, fs.ErrExist):
			skip("a second file of that name in its archive")
		case err != nil:
			skip(fmt.Sprintf("a file that cannot be unpacked (%v)", fsutil.Reason(err)))
		case to != nil:
			return u.fill(u.ctx, to, m.data)
		}
	}
	return u.ctx.Err()
}

// create makes a file and its folders. For a hard link, there is nothing to write, and it returns nil.
func (u *unpacker) create(name, sameAs string) (*os.File, error) {
	if err := u.root.MkdirAll(filepath.Dir(name), 0o700); err != nil {
		return nil, err
	}
	if sameAs != "" {
		return nil, u.root.Link(inside(sameAs), name)
	}
	return u.root.OpenFile(name, createNew, 0o600)
}

// inside returns a member's name as a relative path without "..". Some programs on Windows write backslashes.
func inside(name string) string {
	return filepath.FromSlash(path.Clean("/" + strings.ReplaceAll(name, `\`, "/"))[1:])
}
