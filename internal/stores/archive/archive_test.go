package archive

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"raftscope/internal/base/datadir"
	"raftscope/internal/stores/magic"
)

// tarOf returns an archive in which each plain member contains its name.
func tarOf(members ...tar.Header) []byte {
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	for _, h := range members {
		if h.Typeflag == 0 && h.Size == 0 {
			h.Size = int64(len(h.Name))
		}
		w.WriteHeader(&h)
		w.Write([]byte(h.Name))
	}
	w.Close()
	return b.Bytes()
}

func zipOf(members ...zip.FileHeader) []byte {
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for _, h := range members {
		to, _ := w.CreateHeader(&h)
		to.Write([]byte(h.Name))
	}
	w.Close()
	return b.Bytes()
}

func gzipped(data []byte) []byte {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	w.Write(data)
	w.Close()
	return b.Bytes()
}

// unpacked unpacks data under the name x, and lists the result. It checks that nothing is written elsewhere, and that nothing stays.
func unpacked(t *testing.T, c *Copies, data []byte) string {
	base := t.TempDir()
	t.Setenv(datadir.Env, base)
	defer func() {
		c.Close()
		if left, _ := os.ReadDir(base); len(left) > 0 {
			t.Errorf("%v is left", left)
		}
	}()
	if err := c.Spool(t.Context(), "x", bytes.NewReader(data)); err != nil {
		return err.Error()
	}
	spooled := c.Real("x")
	err := c.Unpack(t.Context(), "x")
	var all []string
	filepath.WalkDir(base, func(path string, d fs.DirEntry, _ error) error {
		if !d.IsDir() && path != spooled && path != filepath.Join(c.dir, datadir.LockName) {
			if err != nil || !d.Type().IsRegular() || !strings.HasPrefix(path, c.Real("x")) || c.Real(c.Shown(path)) != path {
				t.Errorf("%s was written", path)
			}
			text, _ := os.ReadFile(path)
			all = append(all, filepath.ToSlash(c.Shown(path))+"="+string(text))
		}
		return nil
	})
	if err != nil {
		return err.Error()
	}
	for _, s := range c.Skipped("x") {
		all = append(all, filepath.ToSlash(s.Path)+" is "+s.What)
	}
	return strings.Join(all, "; ")
}

func TestUnpack(t *testing.T) {
	type h = tar.Header
	plain := tarOf(h{Name: "./a/", Typeflag: tar.TypeDir}, h{Name: "./a/b"}, h{Name: "./a/._b"})
	flipped := gzipped(plain)
	flipped[len(flipped)-6]++
	for name, c := range map[string]struct {
		used Copies
		data []byte
		want string
	}{
		"tar":       {data: plain, want: "x/a/b=./a/b"},
		"tgz":       {data: gzipped(plain), want: "x/a/b=./a/b"},
		"padded":    {data: append(gzipped(plain), make([]byte, 100)...), want: "x/a/b=./a/b"},
		"zip":       {data: zipOf(zip.FileHeader{Name: `a\`}, zip.FileHeader{Name: `a\b`}, zip.FileHeader{Name: `..\c`}), want: `x/a/b=a\b; x/c=..\c`},
		"upward":    {data: tarOf(h{Name: "../../a"}, h{Name: "b/../../c"}), want: "x/a=../../a; x/c=b/../../c"},
		"hard link": {data: tarOf(h{Name: "a"}, h{Name: "b", Typeflag: tar.TypeLink, Linkname: "../a"}), want: "x/a=a; x/b=a"},
		"symbolic link": {data: tarOf(h{Name: "a", Typeflag: tar.TypeSymlink, Linkname: ".."}, h{Name: "a/b"}),
			want: "x/a/b=a/b; x/a is a symbolic link, which is not followed in an archive"},
		"twice":        {data: tarOf(h{Name: "a"}, h{Name: "./a"}), want: "x/a=a; x/a is a second file of that name in its archive"},
		"incremental":  {data: tarOf(h{Name: "a", Typeflag: 'V'}, h{Name: "a/", Typeflag: 'D', Size: 2}, h{Name: "a/b"}), want: "x/a/b=a/b"},
		"later volume": {data: tarOf(h{Name: "a", Typeflag: 'M', Size: 1}), want: "it continues another volume. Unpack them with tar -M"},
		"cut":          {data: plain[:1026], want: "it is cut off or damaged"},
		"no end":       {data: plain[:len(plain)-1024], want: "x/a/b=./a/b; x is " + CutOff},
		"half an end":  {data: gzipped(plain[:len(plain)-512]), want: "x/a/b=./a/b; x is " + CutOff},
		"in padding":   {data: plain[:1100], want: "x/a/b=./a/b; x is " + CutOff},
		"cut gzip":     {data: flipped[:len(flipped)-8], want: "it is cut off or damaged"},
		"no directory": {data: zipOf(zip.FileHeader{Name: "a"})[:50], want: "it is cut off or damaged"},
		"litter":       {data: tarOf(h{Name: "__MACOSX/._a"}, h{Name: "Thumbs.db"}, h{Name: "Desktop.ini"}, h{Name: "a:Zone.Identifier"}, h{Name: "a"}), want: "x/a=a"},
		"checksum":     {data: flipped, want: "gzip: invalid checksum"},
		"concatenated": {data: bytes.Repeat(gzipped(plain), 2), want: "it has more data after its end"},
		"password":     {data: zipOf(zip.FileHeader{Name: "a", Flags: 1}), want: "it needs a password"},
		"huge member":  {data: tarOf(h{Name: "a", Size: bytesMax + 1}), want: errTooLarge.Error()},
		"long pipe":    {used: Copies{bytes: bytesMax - 10}, data: plain, want: errTooLarge.Error()},
		"many members": {used: Copies{members: membersMax - 2}, data: plain, want: errTooMany.Error()},
	} {
		if got := unpacked(t, &c.used, c.data); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
	if got := filepath.ToSlash(inside("/var/lib/raft.db")); got != "var/lib/raft.db" {
		t.Errorf("an absolute name becomes %s", got)
	}
}

func TestTooManyMembers(t *testing.T) {
	many := tarOf(tar.Header{Name: "a"}, tar.Header{Name: "b"}, tar.Header{Name: "c"})
	for _, data := range [][]byte{many, gzipped(many), zipOf(make([]zip.FileHeader, 3)...)} {
		c := &Copies{members: membersMax - 2}
		if got := unpacked(t, c, data); got != "archives may hold at most 20,000 files in all" {
			t.Errorf("got %q", got)
		}
		if got := unpacked(t, &Copies{members: membersMax - 3}, data); got == errTooMany.Error() {
			t.Errorf("exactly the limit: %s", got)
		}
	}
}

func TestFormatsOfGNUTar(t *testing.T) {
	if version, _ := exec.Command("tar", "--version").Output(); !bytes.Contains(version, []byte("GNU tar")) {
		t.Skip("needs GNU tar")
	}
	t.Chdir(t.TempDir())
	if err := os.CopyFS(".", fstest.MapFS{"a/b/c": {Data: []byte("text")}}); err != nil {
		t.Fatal(err)
	}
	for _, flags := range []string{"-Hv7", "-Hustar", "-Holdgnu -G", "-Hgnu -g list", "-Hgnu -V a", "-Hgnu -G -V label -b1", "-Hpax -G -V a"} {
		data, err := exec.Command("tar", strings.Fields(flags+" -cf - a")...).Output()
		if format, _ := magic.Of(data); err != nil || format != magic.Tar {
			t.Errorf("tar %s is not recognized: %v", flags, err)
		}
		if got := unpacked(t, new(Copies), data); got != "x/a/b/c=text" {
			t.Errorf("tar %s: got %s", flags, got)
		}
	}
}

func TestInterrupted(t *testing.T) {
	t.Setenv(datadir.Env, t.TempDir())
	var c Copies
	defer c.Close()
	ctx, cancel := context.WithCancel(t.Context())
	c.Spool(ctx, "x", bytes.NewReader(tarOf(tar.Header{Name: "a"})))
	cancel()
	if err := c.Unpack(ctx, "x"); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}

func FuzzUnpack(f *testing.F) {
	f.Add(tarOf(tar.Header{Name: "a/b"}), "../c")
	f.Add(gzipped(tarOf(tar.Header{Name: "a"})), "a/b")
	f.Add(zipOf(zip.FileHeader{Name: "a/b", Method: zip.Deflate}), `a\..`)
	f.Fuzz(func(t *testing.T, data []byte, name string) {
		unpacked(t, &Copies{bytes: bytesMax - 1<<20}, data)
		unpacked(t, &Copies{}, tarOf(tar.Header{Name: "a"}, tar.Header{Name: name})) // random bytes rarely have tar's checksum
	})
}
