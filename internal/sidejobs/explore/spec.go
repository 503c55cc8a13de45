package explore

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"math"
	"path/filepath"
	"slices"
	"strings"

	"raftscope/engine"
	"raftscope/internal/base/fsutil"
	"raftscope/internal/sidejobs/explore/random"
	"raftscope/replay/grammar"
)

// Spec has the options that decide what each seed does.
type Spec struct {
	Seed    uint64            `json:"seed"`              // the first one
	Faults  []string          `json:"faults"`            // families, see random.Families; none means all
	Cluster map[string]string `json:"cluster,omitempty"` // options of the cluster line that are not random
	From    []string          `json:"from,omitempty"`    // files of real servers to start from
}

// seedMax leaves room for all seeds after the first.
const seedMax = math.MaxInt64

// Check refuses options that no seed can run with. It leaves the files in From to Open.
func (s Spec) Check() error {
	s.From = nil
	_, err := s.random()
	return err
}

// random returns the options for each seed.
func (s Spec) random() (random.Options, error) {
	opt := random.Options{Families: s.Faults, Cluster: grammar.DefaultCluster(), From: s.From}
	if s.Seed > seedMax {
		return opt, fmt.Errorf("got seed %d, expected at most %d", s.Seed, uint64(seedMax))
	}
	for _, o := range grammar.Options() {
		if value, ok := s.Cluster[o.Name]; ok {
			if err := o.Set(&opt.Cluster, value); err != nil {
				return opt, fmt.Errorf("--%s: %w", o.Name, err)
			}
			opt.Given = append(opt.Given, o.Name)
		}
	}
	if len(opt.Given) != len(s.Cluster) {
		return opt, fmt.Errorf("got the options %q, expected only those of a cluster", slices.Sorted(maps.Keys(s.Cluster)))
	}
	return opt, opt.Check()
}

// Flags returns the command line flags that give this spec, without --from.
func (s Spec) Flags() string {
	text := fmt.Sprintf("--seed %d", s.Seed)
	if faults := strings.Join(s.Faults, ","); faults != "" && faults != random.AllFamilies {
		text += " --faults " + faults
	}
	for _, name := range slices.Sorted(maps.Keys(s.Cluster)) {
		text += fmt.Sprintf(" --%s=%s", name, s.Cluster[name])
	}
	return text
}

// searchIdentity is everything that two searches must share, so that their results can be added up.
type searchIdentity struct {
	Spec
	Files    string            `json:"files,omitempty"` // digest of the contents of From, whose paths may differ between machines
	Versions map[string]string `json:"versions"`
}

// identify returns the identity of a search by this program.
func identify(s Spec) (id searchIdentity, err error) {
	s.Faults = slices.Compact(slices.Sorted(slices.Values(s.Faults)))
	if len(s.Faults) == 0 {
		s.Faults = []string{random.AllFamilies}
	}
	s.From = slices.Clone(s.From)
	for i, path := range s.From { // so that the scenarios run from any folder
		if s.From[i], err = filepath.Abs(path); err != nil {
			return id, fmt.Errorf("--from: %w", err)
		}
	}
	id = searchIdentity{Spec: s, Versions: engine.Versions()}
	if id.Files, err = digest(s.From...); err != nil {
		return id, fmt.Errorf("--from: %w", err)
	}
	// The shards of a release may run on different systems, and be built from a checkout or from a module.
	delete(id.Versions, engine.CommitKey)
	delete(id.Versions, engine.BuildKey)
	delete(id.Versions, engine.SystemKey)
	if engine.Editable() {
		program, err := engine.Build()
		if err != nil {
			return id, fmt.Errorf("find the version of raftscope: %w", err)
		}
		id.Versions["raftscope"] = strings.TrimSpace(id.Versions["raftscope"] + " " + buildWord + program)
	}
	return id, nil
}

// buildWord precedes the program's hash in the version of raftscope.
const buildWord = "build "

// rebuilt reports whether another program has made other, and one of the two is no release.
func (id searchIdentity) rebuilt(other searchIdentity) bool {
	return !maps.Equal(id.Versions, other.Versions) && strings.Contains(id.Versions["raftscope"]+other.Versions["raftscope"], buildWord)
}

// digest returns a short hash of the regular files in and below paths, or "" without paths.
func digest(paths ...string) (string, error) {
	if len(paths) == 0 {
		return "", nil
	}
	h := sha256.New()
	for _, root := range paths {
		target, err := filepath.EvalSymlinks(root)
		if err == nil {
			err = filepath.WalkDir(target, func(path string, d fs.DirEntry, err error) error {
				if err != nil || !d.Type().IsRegular() {
					return err
				}
				f, _, err := fsutil.OpenRegular(path)
				if err != nil {
					return err
				}
				defer f.Close()
				_, err = io.Copy(h, f)
				return err
			})
		}
		if err != nil {
			return "", fmt.Errorf("read %s: %w", root, fsutil.Reason(err))
		}
	}
	return hex.EncodeToString(h.Sum(nil)[:8]), nil
}

// differs describes the first difference between id and other, like `"--seed 1", not "--seed 2"`. It returns ""
// if both are the same.
func (id searchIdentity) differs(other searchIdentity) string {
	both := map[string]string{}
	maps.Copy(both, id.Versions)
	maps.Copy(both, other.Versions)
	for _, name := range slices.Sorted(maps.Keys(both)) {
		if a, b := id.Versions[name], other.Versions[name]; a != b {
			return fmt.Sprintf("%s %s, not %s", name, cmp.Or(a, "(unknown)"), cmp.Or(b, "(unknown)"))
		}
	}
	switch {
	case id.Flags() != other.Flags():
		return fmt.Sprintf("%q, not %q", id.Flags(), other.Flags())
	case id.Files != other.Files:
		return "other files for --from"
	}
	return ""
}
