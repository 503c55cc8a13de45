package explore

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/sidejobs/explore/searchstate"
	"raftscope/replay/grammar"
)

// Limits for a folder from outside. Real ones are far smaller.
const (
	stateBytesMax = 32 << 20
	textsBytesMax = 256 << 20 // of all scenarios
	countMax      = 1 << 48   // so that the sum of all shards cannot overflow
	seedLengthMax = 24 * time.Hour
)

// Saved returns the options of the search in a folder. ok is false if it has none.
func Saved(dir string) (opt Options, ok bool, err error) {
	st, err := readState(dir)
	if st == nil {
		return opt, false, err
	}
	return Options{Dir: dir, Spec: st.Spec, Length: st.Length, Shard: st.shard()}, true, nil
}

// readState returns the state in a folder, without the texts of its specimens. It returns nil if
// there is none.
func readState(dir string) (*searchState, error) {
	if err := refuseLinks(dir, stateFile); err != nil {
		return nil, err
	}
	path := filepath.Join(dir, stateFile)
	data, err := fsutil.ReadRegular(path, stateBytesMax)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	var st *searchState
	if err == nil {
		st, err = parseState(data)
	}
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", path, err)
	}
	return st, nil
}

// parseState trusts nothing. What it returns is safe to print, and to make paths from.
func parseState(data []byte) (*searchState, error) {
	var head struct{ Format int }
	if err := json.Unmarshal(data, &head); err != nil {
		return nil, fmt.Errorf("it is damaged, or not from raftscope explore: %w", err)
	}
	if head.Format != stateFormat {
		return nil, fmt.Errorf("it has format %d, expected %d. It is from another version of raftscope, or from another program", head.Format, stateFormat)
	}
	st := &searchState{}
	err := json.Unmarshal(data, st)
	if err == nil {
		err = st.check()
	}
	if err != nil {
		return nil, fmt.Errorf("it is damaged, or from another version of raftscope: %w", err)
	}
	return st, nil
}

func (st *searchState) check() error {
	switch {
	case st.Seed > seedMax || !isClean(st.Flags(), st.Files) || !isClean(st.From...) || !isClean(st.Faults...):
		return errors.New("its options are invalid")
	case !isClean(slices.Collect(maps.Keys(st.Versions))...) || !isClean(slices.Collect(maps.Values(st.Versions))...):
		return errors.New("its versions are invalid")
	case st.Length < 0 || st.Length > LengthMax || st.SeedLength < LengthMin || st.SeedLength > seedLengthMax:
		return errors.New("its length is invalid")
	case st.Shards < 1 || st.Shards > shardsMax || len(st.Parts) != 1 && len(st.Parts) != st.Shards:
		return errors.New("its shards are invalid")
	case len(st.Growth) > searchstate.GrowthMax:
		return errors.New("its growth has too many points")
	}
	for i, p := range st.Parts {
		if p == nil || !st.isValid(p) || len(st.Parts) > 1 && p.Shard != i {
			return fmt.Errorf("part %d is invalid", i)
		}
	}
	for i, b := range st.Bugs {
		if b == nil || !b.isValid() || i > 0 && compareBugs(st.Bugs[i-1], b) >= 0 {
			return fmt.Errorf("bug %d is invalid", i)
		}
	}
	return nil
}

func (st *searchState) isValid(p *shardProgress) bool {
	for _, n := range p.Counts {
		if n < 0 || n > p.Clusters {
			return false
		}
	}
	share := LengthMax/time.Duration(st.Shards) + seedLengthMax
	return p.Shard >= 0 && p.Shard < st.Shards && p.Seeds >= 0 && time.Duration(p.Seeds) <= share/st.SeedLength &&
		p.Virtual >= 0 && p.Virtual <= share+share/4 && p.Clusters >= 0 && int64(p.Clusters) <= countMax && p.Events >= 0 && p.Events <= countMax
}

// validName matches what is safe as the name of a file.
var validName = regexp.MustCompile(`^[a-z][\w-]{0,150}$`)

func (b *foundBug) isValid() bool {
	belongs := func(c knownbugs.ViolationClass) bool {
		return isClean(c.String()) && c.New() == b.isNew() && slices.Contains(namesOf(c), b.Name)
	}
	for _, s := range b.Classes {
		if !belongs(s.ViolationClass) {
			return false
		}
	}
	for _, sp := range b.Specimens {
		if sp == nil || !belongs(sp.Class) || !isClean(sp.Sentence) || sp.Trial < 0 || sp.Original < 0 || sp.Commands < 0 || (sp.Partly || sp.Long) && sp.Stage != searchstate.Shrunk ||
			!slices.Contains([]searchstate.Stage{searchstate.Waiting, searchstate.Shrunk, searchstate.Failed}, sp.Stage) {
			return false
		}
	}
	return validName.MatchString(b.Name) && len(b.Classes) > 0 && len(b.Specimens) > 0 && len(b.Specimens) <= specimensMax
}

func isClean(texts ...string) bool {
	return !slices.ContainsFunc(texts, func(s string) bool { return human.Clean(s) != s })
}

// withoutSwitches removes two options that a search could have up to release 1.1.0. A scenario no longer takes them.
var withoutSwitches = strings.NewReplacer(" compat=on", "", " snapshot-read=off", "")

// readTexts reads the scenarios of all specimens.
func (st *searchState) readTexts(dir string) error {
	size := 0
	for _, b := range st.Bugs {
		for _, sp := range b.Specimens {
			name := b.workFile(sp, sp.Stage)
			if err := refuseLinks(dir, workFolder, name); err != nil {
				return err
			}
			path := filepath.Join(dir, name)
			data, err := fsutil.ReadRegular(path, grammar.FileBytesMax)
			if err != nil {
				return fmt.Errorf("read %s: %w", path, err)
			}
			if size += len(data); size > textsBytesMax {
				return fmt.Errorf("the scenarios in %s have more than %d MiB", dir, textsBytesMax>>20)
			}
			sp.text = string(data)
			if _, err = countCommands(path, withoutSwitches.Replace(sp.text)); err != nil { // it also refuses control characters
				return err
			}
		}
	}
	return nil
}

// countCommands returns the length of a scenario without its expectations. It fails if the text is none.
func countCommands(name, text string) (int, error) {
	file, err := grammar.ParseFile(name, strings.NewReader(text))
	if err != nil {
		return 0, err
	}
	return len(slices.DeleteFunc(file.Commands(), func(cmd grammar.Command) bool {
		_, expects := cmd.(grammar.Expect)
		return expects
	})), nil
}
