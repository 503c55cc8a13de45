// Package raftscope embeds the files that ship inside the program.
package raftscope

import "embed"

// Testdata has the scenarios and the lessons. Package internal/scenario serves them.
//
//go:embed testdata/scenarios/*.txt testdata/scenarios/findings/*.txt testdata/scenarios/lessons/*.txt
var Testdata embed.FS

// Course lists the lessons in order, as a lecturer's own course would.
//
//go:embed testdata/course.txt
var Course string

// Recorder has the directories that "raftscope go" adds to a user's program, under their paths in this module. A pattern cannot
// leave out tests, so package gocmd skips them. All other files must build with Go 1.23.
//
//go:embed engine/record/*.go engine/record/*/*.go engine/internal/tap/*.go
//go:embed recorder/wire/*.go recorder/strip/clip/*.go sm/*.go
var Recorder embed.FS
