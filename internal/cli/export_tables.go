package cli

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/sidejobs/export/parquet"
	"raftscope/internal/sidejobs/export/table"
)

var (
	parquetTables = tableFormat{".parquet", parquet.New}
	csvTables     = tableFormat{".csv", table.NewCSV}
)

// tableFormat is a format that has a file for each table.
type tableFormat struct {
	extension string
	encoder   func(io.Writer, table.Table) table.Encoder
}

func (f tableFormat) export(ctx context.Context, j *exportJob) (next string, err error) {
	if j.output == input.Stdin || filepath.Ext(j.output) == f.extension && !input.Of(j.output).IsFolder() {
		return "", fmt.Errorf("--output: each table is a file of its own, expected a directory instead of %s", human.Clean(j.output))
	}
	var names []string
	for _, t := range table.All() {
		names = append(names, t.Name+f.extension)
		if err := j.checkOutput(filepath.Join(j.output, t.Name+f.extension)); err != nil {
			return "", err
		}
	}
	var unread error
	err = fsutil.WriteFolder(j.output, names, j.force, func(folder string) error {
		err := f.fill(ctx, j, folder, names)
		if _, written := errors.AsType[*writeError](err); !written {
			unread = err
		}
		return err
	})
	switch {
	case unread != nil:
		return "", unread // it already names the file
	case errors.Is(err, fs.ErrExist):
		return "", fmt.Errorf("--output: %s: %w. To overwrite the tables, add --force", human.Clean(j.output), err)
	case err != nil:
		return "", fmt.Errorf("write %s: %w", human.Clean(j.output), err)
	}
	return "To open a table, type: duckdb " + human.ShellWord(human.Clean(filepath.Join(j.output, names[0]))), nil
}

// fill writes the files into a folder. It returns their errors as a *writeError.
func (f tableFormat) fill(ctx context.Context, j *exportJob, folder string, names []string) (err error) {
	files, buffers := make([]*os.File, len(names)), make([]*bufio.Writer, len(names))
	for i, name := range names {
		if files[i], err = os.OpenFile(filepath.Join(folder, name), os.O_WRONLY|os.O_CREATE|os.O_EXCL, fsutil.FileMode); err != nil {
			return asWriteError(err)
		}
		defer func() { err = cmp.Or(err, asWriteError(files[i].Close())) }()
		buffers[i] = bufio.NewWriterSize(files[i], 256<<10)
	}
	err = j.stream(ctx, table.New(func(t table.Table) table.Encoder {
		return f.encoder(buffers[slices.Index(names, t.Name+f.extension)], t)
	}))
	for i := 0; err == nil && i < len(files); i++ {
		err = asWriteError(buffers[i].Flush())
	}
	return err
}
