package join

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/engine/record/spool"
	"raftscope/internal/base/human"
)

// addNewFiles follows the servers that have begun to record in Options.Watch.
func (r *Run) addNewFiles(ctx context.Context) error {
	for _, f := range r.openWatched() {
		if _, kind := spool.Stem(f.path); kind == spool.Current {
			r.followed = append(r.followed, f)
		}
		if err := r.scan(ctx, f, f.info.Size()); err != nil {
			return err
		}
	}
	return nil
}

// openWatched adds the new files in Options.Watch to the run, and returns them.
func (r *Run) openWatched() []*recordingFile {
	before := len(r.files)
	for _, root := range r.options.Watch {
		for _, path := range recordingsIn(root) {
			_, kind := spool.Stem(path)
			isPast := kind != spool.Current && len(r.lives) > 0 // pollRotation finds those that matter
			isFollowed := slices.ContainsFunc(r.followed, func(f *recordingFile) bool { return filepath.Clean(f.path) == path })
			if !isPast && !isFollowed {
				_ = r.addFile(path) // it may not have its magic yet, so the next search tries again
			}
		}
	}
	return r.files[before:]
}

// recordingsIn returns the paths below a directory that are named like recordings. If root is no directory, it returns that.
func recordingsIn(root string) (paths []string) {
	if info, err := os.Stat(root); err != nil || !info.IsDir() {
		return []string{filepath.Clean(root)}
	}

	// Directories come and go, so an error only leaves out a part.
	_ = fs.WalkDir(os.DirFS(root), ".", func(path string, e fs.DirEntry, err error) error {
		if err == nil && !e.IsDir() && filepath.Ext(path) == ".rsc" {
			paths = append(paths, filepath.Join(root, path))
		}
		return nil
	})
	return paths
}

// OutdatedError is the error of Steps if the files that it follows no longer continue its run. Open them again with Options.After.
type OutdatedError struct {
	NewCluster bool     // it has replaced that of the run
	Merged     *Cluster // the run's cluster has become a part of this one. Use it as Options.Cluster
	File       string   // shows the new cluster, or else has appeared with calls from the run's past

	superseded map[lifeKey]bool // the lives of all earlier clusters
}

// Error implements error.
func (o *OutdatedError) Error() string {
	switch {
	case o.Merged != nil:
		return human.JoinAnd(o.Merged.Nodes) + " have become one cluster"
	case o.NewCluster:
		return "a new cluster has begun to write into " + o.File
	}
	return o.File + " has appeared, with earlier calls"
}

// leavesOut reports whether a life is of an earlier cluster. o may be nil.
func (o *OutdatedError) leavesOut(key lifeKey) bool { return o != nil && o.superseded[key] }

// outdated returns the error for a life that does not continue the run. isOld picks the lives of the cluster that it replaces. It is nil
// if the cluster is the same.
func (r *Run) outdated(by *serverLife, isOld func(*serverLife) bool) *OutdatedError {
	o := &OutdatedError{NewCluster: isOld != nil, File: by.path(), superseded: map[lifeKey]bool{}}
	for key, l := range r.lifeOf {
		if l.excluded || (isOld != nil && isOld(l)) {
			o.superseded[key] = true
		}
	}
	return o
}

// clusterMatch says whether a new life is of the cluster that is followed.
type clusterMatch uint8

const (
	undecided clusterMatch = iota
	sameCluster
	otherCluster
)

// admitNewLives lets the lives that have started join the run, whose steps have reached now. While one is undecided, no step
// may be returned. It fails with *Outdated.
func (r *Run) admitNewLives(now time.Duration) (decided bool, err error) {
	// One life that has kept its disk can vouch for the others.
	for again := true; again; {
		again = false
		for _, l := range r.lives {
			if l.admitted || r.clusterMatchOf(l) != sameCluster {
				continue
			}
			if isLate := l.server.begun == 0 && l.begin() < now-silenceMax; isLate {
				return false, r.outdated(l, nil)
			}
			l.admitted = true
			again = true
		}
	}

	decided = true
	for _, l := range r.lives {
		decided = decided && l.admitted
		if l.admitted || r.clusterMatchOf(l) != otherCluster {
			continue
		}

		// A user who has chosen one of several clusters stays with it while it runs.
		isChosen := func(old *serverLife) bool { return old.admitted && r.options.Cluster != nil }
		l.excluded = slices.ContainsFunc(r.lives, func(old *serverLife) bool { return isChosen(old) && old.outlasts(l) })
		mayStillRun := slices.ContainsFunc(r.lives, func(old *serverLife) bool { return isChosen(old) && r.holdsUp(old) })
		if !l.excluded && !mayStillRun {
			return false, r.outdated(l, func(old *serverLife) bool { return old.admitted || !old.listed })
		}
	}
	r.forget(func(l *serverLife) bool { return l.excluded })
	return decided, nil
}

// clusterMatchOf judges a new life by its disk, its members, and by who else still runs. Ties prove nothing yet: each run of a program
// begins with the same requests.
func (r *Run) clusterMatchOf(l *serverLife) clusterMatch {
	some := func(is func(old *serverLife) bool) bool {
		return slices.ContainsFunc(r.lives, func(old *serverLife) bool { return old.admitted && is(old) })
	}
	stillRuns := func(old *serverLife) bool { return old.outlasts(l) }
	isDouble := func(old *serverLife) bool {
		return old.server == l.server && old.last().file.path != l.first().file.path
	}

	isKnown := some(l.isAcquainted)
	hasOwnMembers := !isKnown && len(l.members) > 0 && some(func(old *serverLife) bool { return len(old.members) > 0 })
	startsBlank := l.first().after == calls.AfterStart && l.terms.stored <= 1 // a bootstrap stores term 1
	hasForgotten := startsBlank && some(func(old *serverLife) bool { return old.server == l.server && !old.terms.isFresh() })

	switch {
	case hasOwnMembers, some(func(old *serverLife) bool { return isDouble(old) && stillRuns(old) }):
		return otherCluster
	case some(func(old *serverLife) bool { return isDouble(old) && r.isLive(old) }):
		return undecided
	case isKnown && !hasForgotten, some(stillRuns): // a wiped or new server can join those that run
		return sameCluster
	case some(r.holdsUp):
		return undecided
	}
	return otherCluster
}

// outlasts reports whether a life has written since a newer one appeared.
func (l *serverLife) outlasts(newer *serverLife) bool { return l.grew.After(newer.appeared) }

// isAcquainted reports whether two lives have a server in common: their own, or a member.
func (l *serverLife) isAcquainted(other *serverLife) bool {
	has := func(s *knownServer) bool { return s == other.server || other.members[s] }
	for s := range l.members {
		if has(s) {
			return true
		}
	}
	return has(l.server)
}

// checkNewLives fails with *Outdated if a life that seemed to continue the cluster has turned out to contradict it.
func (r *Run) checkNewLives() error {
	known := r.lineages()
	for _, l := range r.lives {
		isOther := func(old *serverLife) bool { return !old.listed || known.of(old) != known.of(l) }
		contradicts := func(old *serverLife) bool {
			isSettled := old.initial && l.initial && l.server != old.server // the rules of raft judge servers that were opened as one cluster
			return old.number < l.number && !isSettled && isOther(old) && l.terms.contradicts(&old.terms)
		}
		if r.isLive(l) && slices.ContainsFunc(r.lives, contradicts) {
			return r.outdated(l, isOther)
		}
	}
	return nil
}
