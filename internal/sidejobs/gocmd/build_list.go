package gocmd

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

const raftPath = "github.com/hashicorp/raft"

// goEnv is what "go env" says.
type goEnv struct{ GOFLAGS, GOMOD, GOMODCACHE, GOVERSION, GOWORK string }

func (e goEnv) hasModule() bool { return e.GOMOD != "" && e.GOMOD != os.DevNull }

func (e goEnv) inWorkspace() bool { return e.GOWORK != "" && e.GOWORK != "off" }

// listedPackage is what "go list" says about a package. With tests, a package can come again, with more files and a ForTest.
type listedPackage struct {
	ImportPath, Name, Dir, ForTest string
	GoFiles, CgoFiles              []string
	Imports                        []string
	Standard                       bool
	Module                         *listedModule
	Error                          *struct{ Err string }
}

type listedModule struct {
	Path, Version, Dir, GoMod string
	Main                      bool
	Replace                   *listedModule
}

// packageList come after those that they import.
type packageList []*listedPackage

// goError is a failure of the go command.
type goError struct{ message string }

func (e *goError) Error() string { return e.message }

// output runs a go command that raftscope needs for itself.
func (c *commandLine) output(ctx context.Context, verb string, args ...string) ([]byte, error) {
	out, err := exec.CommandContext(ctx, "go", c.command(verb, args...)...).Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		return nil, cmp.Or[error](ctx.Err(), &goError{fmt.Sprintf("go %s: %s", verb, bytes.TrimSpace(exit.Stderr))})
	}
	return out, err
}

func (c *commandLine) readEnv(ctx context.Context) (env goEnv, err error) {
	out, err := c.output(ctx, "env", "-json", "GOFLAGS", "GOMOD", "GOMODCACHE", "GOVERSION", "GOWORK")
	if err != nil {
		return env, err
	}
	err = json.Unmarshal(out, &env)
	return env, err
}

// list returns the packages of the build, with all their dependencies.
func (c *commandLine) list(ctx context.Context, flags []string) (all packageList, err error) {
	args := []string{
		"-e", "-deps", "-buildvcs=false", "-pgo=off", fmt.Sprint("-test=", c.verb == "test"),
		"-json=ImportPath,Name,Dir,ForTest,GoFiles,CgoFiles,Imports,Standard,Module,Error",
	}
	out, err := c.output(ctx, "list", slices.Concat(args, c.selecting(), flags, []string{"--"}, c.packages)...)
	if err != nil {
		return nil, err
	}

	for decoder := json.NewDecoder(bytes.NewReader(out)); decoder.More(); {
		p := new(listedPackage)
		if err := decoder.Decode(p); err != nil {
			return nil, fmt.Errorf("read the output of go list: %w", err)
		}
		all = append(all, p)
	}
	return all, nil
}

// find returns the package with an import path, or nil.
func (all packageList) find(path string) *listedPackage {
	for _, p := range all {
		if p.path() == path && p.Error == nil {
			return p
		}
	}
	return nil
}

// firstError returns why the go command cannot load a package, or nil.
func (all packageList) firstError() error {
	for _, p := range all {
		if p.Error != nil {
			return &goError{p.Error.Err}
		}
	}
	return nil
}

// path returns the import path, without the name of a test program that can follow it.
func (p *listedPackage) path() string {
	path, _, _ := strings.Cut(p.ImportPath, " ")
	return path
}

func (p *listedPackage) imports(path string) bool {
	return slices.ContainsFunc(p.Imports, func(i string) bool { return i == path || strings.HasPrefix(i, path+" ") })
}

// isGenerated reports whether this is the main package that the go command writes for a test.
func (p *listedPackage) isGenerated() bool {
	return p.Name == "main" && strings.HasSuffix(p.ImportPath, ".test")
}

func (p *listedPackage) files() (paths []string) {
	for _, name := range slices.Concat(p.GoFiles, p.CgoFiles) {
		paths = append(paths, filepath.Join(p.Dir, name))
	}
	return paths
}
