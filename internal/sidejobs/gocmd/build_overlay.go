package gocmd

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
)

// overlayFile is the file of the go command's -overlay flag.
type overlayFile struct {
	Replace map[string]string // from an absolute path to the file that has its contents

	scratch string // the directory for those files
}

// readOverlay returns the user's own overlay, or an empty one if path is "". Relative paths begin at dir.
func readOverlay(path, dir, scratch string) (*overlayFile, error) {
	o := &overlayFile{Replace: map[string]string{}, scratch: scratch}
	if path == "" {
		return o, nil
	}

	data, err := os.ReadFile(within(dir, path))
	if err != nil {
		return nil, &goError{err.Error()}
	}
	var own overlayFile
	if err := json.Unmarshal(data, &own); err != nil {
		return nil, &goError{fmt.Sprintf("%s: %s", path, err)}
	}

	for from, to := range own.Replace {
		if to != "" { // that deletes the file
			to = within(dir, to)
		}
		o.Replace[within(dir, from)] = to
	}
	return o, nil
}

// read returns a file as the go command sees it.
func (o *overlayFile) read(path string) ([]byte, error) {
	if other, ok := o.Replace[path]; ok {
		path = other
	}
	return os.ReadFile(path)
}

// put makes the go command see other contents at a path, which need not exist.
func (o *overlayFile) put(path string, contents []byte) error {
	file, err := os.CreateTemp(o.scratch, "*-"+filepath.Base(path))
	if err != nil {
		return err
	}
	defer file.Close()

	o.Replace[path] = file.Name()
	if _, err := file.Write(contents); err != nil {
		return err
	}
	return file.Close()
}

// save writes the overlay's file, and returns its path.
func (o *overlayFile) save() (string, error) {
	data, err := json.Marshal(o)
	if err != nil {
		return "", err
	}
	path := filepath.Join(o.scratch, "overlay.json")
	return path, os.WriteFile(path, data, 0o600)
}

// within returns the absolute form of a path that can be relative to dir.
func within(dir, path string) string {
	if filepath.IsAbs(path) {
		return filepath.Clean(path)
	}
	return filepath.Join(dir, path)
}

// isBelow reports whether path is dir, or in it.
func isBelow(dir, path string) bool {
	relative, err := filepath.Rel(dir, path)
	return err == nil && filepath.IsLocal(relative)
}
