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
	"strings"

	"raftscope/internal/base/files/safefile"
)

var extension = regexp.MustCompile(`(?i)\.(tar\.gz|tgz|tar|zip)$`)

// Stem returns a name without the extension of an archive.
func Stem(name string) string { return extension.ReplaceAllString(name, "") }

// Skipped is a member that was not unpacked.
type Skipped struct {
	Path string // as it is shown
	What string // completes "PATH is ..."
}

// Unpack copies the members of a zip file, or of a tar file that may be compressed with gzip. Then Real takes its path for a folder.
//
// It creates only folders and regular files, replaces none, and cannot leave its own folder, whatever the members are called.
// If it fails, it keeps nothing: half of a data folder would look like a server that has lost data. Errors do not name the archive.
func (c *Copies) Unpack(ctx context.Context, archive string) ([]Skipped, error) {
	file, info, err := safefile.Open(c.Real(archive))
	if err != nil {
		return nil, err
	}
	defer file.Close()
	u := &unpacker{Copies: c, ctx: ctx, archive: archive}
	err = c.add(archive, func(real string) (err error) {
		if err = os.Mkdir(real, 0o700); err == nil {
			u.root, err = os.OpenRoot(real)
		}
		if err != nil {
			return c.writeError(err)
		}
		defer u.root.Close()
		return u.read(file, info.Size())
	})
	if errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, zip.ErrFormat) {
		return nil, errors.New("it is cut off or damaged")
	}
	return u.skipped, err
}

// unpacker unpacks one archive.
type unpacker struct {
	*Copies
	ctx     context.Context
	archive string
	root    *os.Root
	skipped []Skipped
}

// member is a file in an archive.
type member struct {
	name   string
	mode   fs.FileMode
	sameAs string // of a hard link: the earlier member with its contents
	data   io.Reader
}

func (u *unpacker) read(file *os.File, size int64) error {
	in := bufio.NewReaderSize(file, 64<<10)
	switch magic, _ := in.Peek(4); {
	case string(magic) == "PK\x03\x04":
		return u.readZip(file, size)
	case !strings.HasPrefix(string(magic), "\x1f\x8b"):
		return u.readTar(in)
	}
	unzipped, err := gzip.NewReader(in)
	if err != nil {
		return err
	}
	return u.readTar(unzipped)
}

// The types of GNU tar that package tar takes for regular files.
const (
	gnuFolder    = 'D' // tar -g
	gnuLabel     = 'V' // tar -V
	gnuContinued = 'M' // tar -M
)

func (u *unpacker) readTar(in io.Reader) error {
	for r := tar.NewReader(in); ; {
		h, err := r.Next()
		switch {
		case err == io.EOF:
			return u.readPadding(in)
		case err != nil && !errors.Is(err, tar.ErrInsecurePath):
			return err
		case !u.fits(uint64(h.Size)):
			return ErrTooLarge
		}
		m := member{name: h.Name, mode: h.FileInfo().Mode(), data: r}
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
		if _, err := io.Copy(meter{u.ctx, u.Copies, io.Discard}, r); err != nil { // skipping takes time too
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
	if u.members+len(r.File) > MembersMax {
		return ErrTooMany
	}
	var total uint64
	for _, f := range r.File {
		if total += f.UncompressedSize64; !u.fits(f.UncompressedSize64) || !u.fits(total) {
			return ErrTooLarge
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
		err = u.take(member{name: f.Name, mode: f.Mode(), data: data})
		if data.Close(); err != nil {
			return err
		}
	}
	return nil
}

// levelsMax limits the folders that one member can create.
const levelsMax = 32

func (u *unpacker) take(m member) error {
	if u.members++; u.members > MembersMax {
		return ErrTooMany
	}
	name := inside(m.name)
	skip := func(what string) { u.skipped = append(u.skipped, Skipped{filepath.Join(u.archive, name), what}) }
	switch base := filepath.Base(name); {
	case m.mode.IsDir(), strings.HasSuffix(m.name, `\`):
	case strings.HasPrefix(base, "._"), base == ".DS_Store": // macOS adds these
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
			skip(fmt.Sprintf("a file that cannot be unpacked (%v)", safefile.Reason(err)))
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
