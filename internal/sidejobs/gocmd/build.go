package gocmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"go/version"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/internal/base/human"
)

// buildSetup prepares one run of the go command.
type buildSetup struct {
	line    *commandLine
	scratch string // a directory that is deleted afterwards
	say     func(format string, args ...any)

	env      goEnv
	overlay  *overlayFile
	mod      modCopy
	packages packageList

	unwatched error // why package testing does not report failures, or nil
}

// flags returns what makes the go command record. A *goError means that the go command will fail anyway.
func (b *buildSetup) flags(ctx context.Context) ([]string, error) {
	if err := b.load(ctx); err != nil {
		return nil, err
	}

	pl := newPlan(b.packages, b.overlay, b.env.GOMODCACHE)
	if len(pl.redirected) == 0 {
		return b.withoutCalls(pl)
	}
	if len(pl.unreachable) > 0 {
		b.say("warning: %s", inModuleCache(pl.unreachable[0]))
	}

	libraries, err := b.libraries(ctx)
	if err != nil {
		return nil, err
	}
	hookPath, err := b.addRecorder(libraries)
	if err != nil {
		return nil, err
	}
	if err := pl.apply(hookPath); err != nil {
		return nil, err
	}
	if b.line.verb == "test" {
		if err := b.plugRaft(hookPath); err != nil {
			return nil, err
		}
		if err := b.watchFailures(); err != nil {
			return nil, err
		}
	}

	overlayPath, err := b.overlay.save()
	if err != nil {
		return nil, err
	}
	flags := append(b.mod.flags(), "-overlay="+overlayPath)
	if b.vendored() && b.line.verb == "test" && b.line.value("vet") != "off" {
		b.say("this run skips go vet, which cannot see the recorder in a module with a vendor directory")
		flags = append(flags, "-vet=off")
	}
	if !b.line.covers() {
		return flags, nil
	}
	toolexec, err := toolexecFlag(overlayPath, hookPath, b.line.value("toolexec"))
	return append(flags, toolexec), err
}

// load asks the go command about the module and its packages.
func (b *buildSetup) load(ctx context.Context) (err error) {
	b.env, err = b.line.readEnv(ctx)
	if err != nil {
		return err
	}
	b.line.setDefaults(b.env.GOFLAGS)
	if err := b.checkSupported(); err != nil {
		return err
	}

	dir, err := filepath.Abs(b.line.dir)
	if err != nil {
		return err
	}
	b.overlay, err = readOverlay(b.line.value("overlay"), dir, b.scratch)
	if err != nil {
		return err
	}

	if !b.env.inWorkspace() {
		path := b.env.GOMOD
		if own := b.line.value("modfile"); own != "" {
			path = within(dir, own)
		}
		b.mod, err = copyMod(b.overlay, path)
		if err != nil {
			return err
		}
	}
	return b.list(ctx)
}

func (b *buildSetup) list(ctx context.Context) (err error) {
	flags := b.mod.flags()
	if own := b.line.value("overlay"); own != "" {
		flags = append(flags, "-overlay="+own)
	}
	b.packages, err = b.line.list(ctx, flags)
	return err
}

func (b *buildSetup) checkSupported() error {
	release, _, _ := strings.Cut(b.env.GOVERSION, " ")
	switch {
	case version.IsValid(release) && version.Compare(release, goOldest) < 0:
		return fmt.Errorf("the recorder needs %s or newer, and this is %s. To switch, set GOTOOLCHAIN=%[1]s.0", goOldest, release)
	case b.line.verb == "run" && slices.ContainsFunc(b.line.packages, hasVersion):
		return errors.New("cannot record PACKAGE@VERSION, because Go builds that in its module cache. Run this in a checkout")
	case !b.env.hasModule() && !b.env.inWorkspace():
		return errors.New("there is no go.mod here or above. Run this in the module that calls raft.NewRaft")
	}
	return nil
}

func hasVersion(pattern string) bool {
	return strings.Contains(pattern, "@") && !strings.HasPrefix(pattern, ".") && !filepath.IsAbs(pattern)
}

// withoutCalls says why nothing is redirected. That is only right for a program that records itself.
func (b *buildSetup) withoutCalls(pl *rewritePlan) ([]string, error) {
	if err := cmp.Or(b.packages.firstError(), pl.fault); err != nil {
		return nil, err
	}

	recordsItself := slices.ContainsFunc(b.packages, func(p *listedPackage) bool { return p.imports(recordPath) && !isRaftOrRaftscope(p) })
	switch {
	case len(pl.unreachable) > 0:
		return nil, errors.New(inModuleCache(pl.unreachable[0]))
	case recordsItself:
		b.say("this program calls the recorder itself, so it is built as it is")
		return b.mod.flags(), nil
	}
	where := "this directory"
	if len(b.line.packages) > 0 {
		where = strings.Join(b.line.packages, " ")
	}
	return nil, fmt.Errorf("nothing to record: there is no raft.NewRaft in %s or in what it imports", where)
}

func inModuleCache(path string) string {
	return fmt.Sprintf("cannot record the raft.NewRaft of %s, which is in Go's module cache. Use go mod vendor, or a replace with a checkout", path)
}

// libraries makes sure that the build has what the recorder imports.
func (b *buildSetup) libraries(ctx context.Context) (linkedLibraries, error) {
	raft := b.packages.find(raftPath)
	if raft == nil || raft.Module == nil {
		if err := b.packages.firstError(); err != nil {
			return linkedLibraries{}, err
		}
		return linkedLibraries{}, fmt.Errorf("cannot find the module of %s", raftPath)
	}

	editable := b.mod != "" && !b.vendored() && raft.Module.Replace == nil
	l := librariesIn(b.packages)
	if !l.leaderID {
		if !editable {
			return l, fmt.Errorf("this raft is too old for the recorder, and a workspace, vendor or replace fixes its version. Upgrade it to %s",
				raftRaised)
		}
		if err := b.raiseRaft(ctx); err != nil {
			return l, err
		}
		l = librariesIn(b.packages)
	}
	return l, nil
}

// vendored reports whether the build takes its dependencies from a vendor directory. Modules have no directory then.
func (b *buildSetup) vendored() bool { return b.packages.find(raftPath).Module.Dir == "" }

func (b *buildSetup) raiseRaft(ctx context.Context) error {
	before := b.packages
	if err := b.mod.raiseRaft(ctx, b.line); err != nil {
		return err
	}
	if err := b.list(ctx); err != nil {
		return err
	}
	b.say("for this build, raised %s", human.JoinAnd(raised(before, b.packages)))
	return nil
}
