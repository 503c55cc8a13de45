package fsutil

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// linksMax is the longest chain of links that Linux follows.
const linksMax = 40

var (
	errOwnOutput = errors.New("it is a link to standard output or standard error, expected a file")
	errNameless  = errors.New("it is a link to a file without a name")
)

// FollowLink returns the path to replace if the user wants to overwrite one. For a symbolic link to a regular or missing file, that
// is the link's target. Any other path stays as it is. Its errors do not name the path.
func FollowLink(path string) (string, error) {
	if !isLink(path) {
		return path, nil
	}

	info, err := os.Stat(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return endOfLinks(path)
	case err != nil: // a loop, or a link that the system does not trust
		return "", Reason(err)
	case isOwnOutput(info):
		return "", errOwnOutput
	case !info.Mode().IsRegular():
		return path, nil
	}

	target, err := endOfLinks(path)
	if err == nil && !Overwrites(target, path) { // the links in /proc also lead to deleted files
		return "", errNameless
	}
	return target, err
}

// endOfLinks is filepath.EvalSymlinks for a link whose target may be missing.
func endOfLinks(path string) (string, error) {
	for range linksMax + 1 {
		folder, name := filepath.Split(path)
		folder, err := filepath.EvalSymlinks(folder + ".")
		if err != nil {
			return "", WhyNotCreated(path, err)
		}

		path = filepath.Join(folder, name)
		if !isLink(path) {
			return path, nil
		}

		path, err = os.Readlink(path)
		if err != nil {
			return "", Reason(err)
		}
		if !filepath.IsAbs(path) {
			path = folder + string(filepath.Separator) + path // Join would drop a ".." that follows a link
		}
	}
	return "", errors.New("too many levels of symbolic links")
}

func isLink(path string) bool {
	info, err := os.Lstat(path)
	return err == nil && info.Mode().Type() == fs.ModeSymlink
}

// isOwnOutput reports whether a file gets what this process prints. That would be lost, or mixed with the new contents.
func isOwnOutput(info fs.FileInfo) bool {
	out, _ := os.Stdout.Stat() // SameFile is false for nil
	errs, _ := os.Stderr.Stat()
	null, _ := os.Stat(os.DevNull)

	isPrintedTo := os.SameFile(info, out) || os.SameFile(info, errs)
	return isPrintedTo && !os.SameFile(info, null)
}
