package explore

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/sidejobs/explore/random"
	"raftscope/internal/sidejobs/explore/searchstate"
	"raftscope/internal/sidejobs/explore/shrink"
)

// foundBug is a new class of violations, or a known finding with all classes that it explains.
type foundBug struct {
	Name      string          `json:"name"`
	Classes   []classSighting `json:"classes"`   // in the order of their texts
	Specimens []*bugScenario  `json:"specimens"` // at least one, from different seeds; see compareSpecimens

	shrinking *bugScenario // a copy of the one that a worker has, with its text so far
	published string       // the text in the bug's file
}

// classSighting is a class with the first seed that showed it.
type classSighting struct {
	knownbugs.ViolationClass
	Seed uint64 `json:"seed"`
}

// bugScenario is a scenario that shows a bug.
type bugScenario struct {
	Seed     uint64                   `json:"seed"`
	Trial    int                      `json:"trial"`
	Class    knownbugs.ViolationClass `json:"class"`
	Sentence string                   `json:"sentence"`
	Stage    searchstate.Stage        `json:"stage"`    // Waiting, Shrunk or Failed; after a stop, a waiting one can be partly shrunk
	Original int                      `json:"original"` // commands before shrinking
	Commands int                      `json:"commands"`
	Partly   bool                     `json:"partly_shrunk,omitempty"` // its stage is Shrunk, but it only got knownBudget
	Long     bool                     `json:"long,omitempty"`          // in folders of older releases: its result was long, so they tried the next specimen

	text string // now
}

// specimensMax is how many scenarios of a bug may be tried until one shows it again.
const specimensMax = 3

// newPrefix begins the names of new bugs.
const newPrefix = "new-"

var (
	// plainClass matches the classes whose names cannot be confused.
	plainClass = regexp.MustCompile(`^[a-z-]{1,50}( in \w{1,30}\.go, \w{1,50})?$`)
	notInName  = regexp.MustCompile(`\W+`)
)

// namesOf returns the names of the bugs that a class belongs to.
func namesOf(c knownbugs.ViolationClass) []string {
	if !c.New() {
		return c.Findings
	}
	if c.InApp() {
		return []string{newPrefix + "app-" + c.Rule}
	}
	text := c.String()
	name := newPrefix + strings.Trim(notInName.ReplaceAllString(strings.Replace(text, ".go,", "", 1), "-"), "-")
	if !plainClass.MatchString(text) {
		name = fmt.Sprintf("%.100s-%.4x", name, sha256.Sum256([]byte(text)))
	}
	return []string{name}
}

func (b *foundBug) isNew() bool { return strings.HasPrefix(b.Name, newPrefix) }

// compareBugs puts new bugs first, and then sorts by name.
func compareBugs(a, b *foundBug) int {
	return cmp.Or(falseFirst(!a.isNew(), !b.isNew()), cmp.Compare(a.Name, b.Name))
}

func falseFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case b:
		return -1
	}
	return 1
}

// file returns the path of the bug's best scenario in the folder.
func (b *foundBug) file() string {
	if b.isNew() {
		return b.Name + ".txt"
	}
	return filepath.Join(knownFolder, b.Name+".txt")
}

// workFile returns the path of a specimen's text in the folder, before or after shrinking.
func (b *foundBug) workFile(sp *bugScenario, stage searchstate.Stage) string {
	ext := ".txt"
	if stage == searchstate.Shrunk {
		ext = ".short"
	}
	return filepath.Join(workFolder, fmt.Sprintf("%s-%d-%d%s", b.Name, sp.Seed, sp.Trial, ext))
}

// noteClass notes that a seed shows a class.
func (b *foundBug) noteClass(s classSighting) {
	i, found := slices.BinarySearchFunc(b.Classes, s, func(x, y classSighting) int { return cmp.Compare(x.String(), y.String()) })
	if !found {
		b.Classes = slices.Insert(b.Classes, i, s)
	}
	b.Classes[i].Seed = min(b.Classes[i].Seed, s.Seed)
}

// mixed reports whether it takes several findings to explain the specimen.
func (sp *bugScenario) mixed() bool { return len(sp.Class.Findings) > 1 }

// compareClasses puts the specimen first that shows one finding alone, and then one that gets to the damage.
func compareClasses(a, b *bugScenario) int {
	return cmp.Or(falseFirst(a.mixed(), b.mixed()), falseFirst(!random.IsDamage(a.Class.Rule), !random.IsDamage(b.Class.Rule)))
}

// compareSpecimens is the order in which specimens are shrunk. It prefers early seeds to short
// scenarios. Otherwise, a long search would find a shorter one again and again.
func compareSpecimens(a, b *bugScenario) int {
	order := cmp.Or(compareClasses(a, b), cmp.Compare(a.Seed, b.Seed))
	if !a.Class.New() { // for a new class, the seed's first trial wins: it is shrunk at once
		order = cmp.Or(order, cmp.Compare(a.Original, b.Original))
	}
	return cmp.Or(order, cmp.Compare(a.Trial, b.Trial))
}

// with returns the specimens that the bug keeps if it is offered another one. The order of the
// offers makes no difference.
func (b *foundBug) with(offer *bugScenario) []*bugScenario {
	all := append(slices.Clone(b.Specimens), offer)
	slices.SortStableFunc(all, compareSpecimens)
	var kept []*bugScenario
	for _, sp := range all {
		if len(kept) < specimensMax && !slices.ContainsFunc(kept, func(k *bugScenario) bool { return k.Seed == sp.Seed }) {
			kept = append(kept, sp)
		}
	}
	return kept
}

// tried returns the specimens up to the first good one, or up to the next one to shrink.
func (b *foundBug) tried() []*bugScenario {
	i := slices.IndexFunc(b.Specimens, func(sp *bugScenario) bool { return sp.Stage != searchstate.Failed && !sp.Long })
	if i < 0 {
		return b.Specimens
	}
	return b.Specimens[:i+1]
}

// pending returns the next specimen to shrink, or nil.
func (b *foundBug) pending() *bugScenario {
	if tried := b.tried(); tried[len(tried)-1].Stage == searchstate.Waiting {
		return tried[len(tried)-1]
	}
	return nil
}

// best returns the specimen to show. Once nothing is pending, it ignores those after the first good
// one, because only some runs of the same search have shrunk them.
func (b *foundBug) best() *bugScenario {
	if b.pending() != nil {
		return slices.MinFunc(b.Specimens, compareResults)
	}
	return slices.MinFunc(b.tried(), compareResults)
}

// text returns what belongs in the bug's file. Until a specimen is shrunk, that follows the shrinking.
func (b *foundBug) text() string {
	sp := b.best()
	if now := b.shrinking; now != nil && sp.Stage != searchstate.Shrunk && now.Commands < sp.Commands {
		sp = now
	}
	if strings.HasPrefix(sp.text, "#") { // the shrinker has written it
		return sp.text
	}
	return shrink.Unshrunk(sp.Class, sp.Sentence) + sp.text
}

// compareResults puts the specimen first that a reader wants to see.
func compareResults(a, b *bugScenario) int {
	return cmp.Or(falseFirst(a.Stage != searchstate.Shrunk, b.Stage != searchstate.Shrunk), falseFirst(a.Stage == searchstate.Failed, b.Stage == searchstate.Failed),
		compareClasses(a, b), cmp.Compare(a.Commands, b.Commands), compareSpecimens(a, b))
}
