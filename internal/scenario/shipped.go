package scenario

import (
	"cmp"
	"errors"
	"io/fs"
	"slices"

	"raftscope"
)

// To add a scenario:
//
//  1. Write testdata/scenarios/NAME.txt. Its first line is the question that it answers, in at most 88 characters.
//  2. Try it with "raftscope run --schedules 50 FILE". Its expectations must always hold.
//  3. Give it a topic: Topics in topics.go.
//
// Then write its transcript, and the list of scenarios in the manual:
//
//	go test ./internal/scenario -run 'TestScenarios/^NAME$' -update
//	go test ./internal/cli -run Docs -update
//
// To add a lesson:
//
//  1. Write testdata/scenarios/lessons/NAME.txt. docs/reference/lessons.md explains the marks.
//  2. Add NAME to testdata/course.txt.
//  3. Write its transcript, as for a scenario.
//
// Then read all its screens. The test fails if a page does not fit at 80x24:
//
//	go test ./tui -run TestEveryLesson/NAME -v
//
// An edit resets the learners' progress in a lesson. To keep it, see reworded in internal/scenario/lesson/progress.go.

// Shipped are the scenarios that ship with the program, NAME.txt each, without
// folders. Those in the folder findings show how unmodified raft breaks a rule.
var Shipped fs.FS = flatFS{shippedFolder("testdata/scenarios"), shippedFolder("testdata/scenarios/findings")}

// ShippedLessons are the lessons that ship with the program, NAME.txt each. Some have the
// name of a scenario.
var ShippedLessons = shippedFolder("testdata/scenarios/lessons")

func shippedFolder(folder string) fs.FS {
	files, err := fs.Sub(raftscope.Testdata, folder)
	if err != nil {
		panic(err) // the path above is none
	}
	return files
}

// flatFS shows the files of several folders as if they were in one.
type flatFS []fs.FS

// Open implements fs.FS: the first folder that has the file is asked.
func (f flatFS) Open(name string) (file fs.File, err error) {
	for _, folder := range f {
		if file, err = folder.Open(name); !errors.Is(err, fs.ErrNotExist) {
			return file, err
		}
	}
	return file, err
}

// ReadDir implements fs.ReadDirFS.
func (f flatFS) ReadDir(name string) (all []fs.DirEntry, err error) {
	for _, folder := range f {
		entries, err := fs.ReadDir(folder, name)
		if err != nil {
			return nil, err
		}
		for _, e := range entries {
			if !e.IsDir() {
				all = append(all, e)
			}
		}
	}
	slices.SortFunc(all, func(a, b fs.DirEntry) int { return cmp.Compare(a.Name(), b.Name()) })
	return all, nil
}
