package lint

// Comments, messages, scripts and the pages for developers send their readers to files, names and tests. These must exist.

import (
	"io/fs"
	"iter"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// texts yields each comment and string of the Go files, each script, and each page for developers, after its file.
func texts(t *testing.T) iter.Seq2[string, string] {
	all := map[string][]string{}
	for file, f := range goFiles(t) {
		all[file] = stringsIn(f)
		for _, comment := range f.Comments {
			all[file] = append(all[file], comment.Text())
		}
	}
	for _, root := range []string{"CONTRIBUTING.md", "docs/dev", ".ci", "scripts"} {
		err := fs.WalkDir(os.DirFS("."), root, func(file string, d fs.DirEntry, err error) error {
			if err == nil && !d.IsDir() {
				all[file] = []string{overlayFile.ReplaceAllString(read(t, file), "")} // those files only exist in a build
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	return func(yield func(file, text string) bool) {
		for file, some := range all {
			for _, text := range some {
				if !yield(file, text) {
					return
				}
			}
		}
	}
}

var (
	ourPath   = regexp.MustCompile(`(?:^|[^\w./-])(?:\./|raftscope/)?((?:docs/(?:start|debug|keep|teach|your-system|reference|formats|dev)|engine|internal|recorder|replay|sim|sm|tui)/(?:[\w./*-]|\{[\w./,]+\})+)`)
	braceList = regexp.MustCompile(`\{([^{}]*)\}`)
	// foreignPath matches packages of Go and bbolt, and the placeholders of recipes.
	foreignPath = regexp.MustCompile(`^internal/(chacha8rand|common|freelist|runtime|sync|syscall)\b|NAME`)
)

// expand returns a text for each choice in its lists, as a shell does for braces.
func expand(text string, list *regexp.Regexp, separator string) (all []string) {
	at := list.FindStringSubmatchIndex(text)
	if at == nil {
		return []string{text}
	}
	for choice := range strings.SplitSeq(text[at[2]:at[3]], separator) {
		all = append(all, expand(text[:at[0]]+choice+text[at[1]:], list, separator)...)
	}
	return all
}

func TestPathsExist(t *testing.T) {
	tier.Slow(t)
	declared := declarations(t)
	for file, text := range texts(t) {
		if !strings.Contains(text, "/") {
			continue
		}
		for _, m := range ourPath.FindAllStringSubmatch(text, -1) {
			for _, named := range expand(m[1], braceList, ",") {
				named = strings.TrimRight(named, "./")
				pkg, name, _ := strings.Cut(named, ".") // it can be a name after its package
				if slices.Contains(declared[pkg], name) || foreignPath.MatchString(named) {
					continue
				}
				if !exists(named) && !exists(path.Join(path.Dir(file), named)) {
					t.Errorf("%s names %s, which does not exist", file, named)
				}
			}
		}
	}
}

// nameInFile matches "NAME in FILE". A name differs from a word by a colon before it, or by a capital or a dot inside it.
var nameInFile = regexp.MustCompile(`(?::\s+([\w.]+)|(\w*[a-z][A-Z.][\w.]*))\s+in\s+([\w/]+\.go)\b`)

func TestNamesAreInTheirFiles(t *testing.T) {
	tier.Slow(t)
	declared := declarations(t)
	for file, text := range texts(t) {
		if !strings.Contains(text, ".go") {
			continue
		}
		for _, m := range nameInFile.FindAllStringSubmatch(text, -1) {
			// A file without a directory can be one of raft. TestPackageComments checks ours.
			if name, in := m[1]+m[2], m[3]; strings.Contains(in, "/") && !slices.Contains(declared[in], name) {
				t.Errorf("%s: %s does not declare %s", file, in, name)
			}
		}
	}
}

var (
	localFile = regexp.MustCompile(`[\s(]([\w*]+\.go)\b`)
	docLink   = regexp.MustCompile(`\s\[([A-Z][a-z][\w.]*)\]`)
)

func TestPackageComments(t *testing.T) {
	declared := declarations(t)
	comments := map[string]string{}
	for file, f := range goFiles(t) {
		comments[path.Dir(file)] += f.Doc.Text()
	}
	for pkg, comment := range comments {
		if comment == "" {
			t.Errorf("%s has no comment that says what it owns", pkg)
		}
		// The former speak of the files of users' programs, and the latter of those of Go's runtime.
		if slices.Contains(offered, pkg) || under(pkg, "engine/internal/runtimeseed") {
			continue
		}
		for _, m := range localFile.FindAllStringSubmatch(comment, -1) {
			if !exists(path.Join(pkg, m[1])) {
				t.Errorf("the comment of %s names %s, which does not exist", pkg, m[1])
			}
		}
		for _, m := range docLink.FindAllStringSubmatch(comment, -1) {
			if !slices.Contains(declared[pkg], m[1]) {
				t.Errorf("the comment of %s links to %s, which it does not declare", pkg, m[1])
			}
		}
		for _, m := range nameInFile.FindAllStringSubmatch(comment, -1) {
			if name, in := m[1]+m[2], m[3]; !strings.Contains(in, "/") && !slices.Contains(declared[path.Join(pkg, in)], name) {
				t.Errorf("the comment of %s: %s does not declare %s", pkg, in, name)
			}
		}
	}
}

var (
	testCommand  = regexp.MustCompile("(?:go test|test_race) (?:\\\\\n|[^\n`])+")
	runFlag      = regexp.MustCompile(` -run ['"]?([^\s'"/\\]+)`) // without subtests
	packageArg   = regexp.MustCompile(` \./(\S+)`)
	alternatives = regexp.MustCompile(`\(([^()]*)\)`)
)

// go test passes if -run selects nothing. So a check would silently stop when its test moves.
func TestCommandsSelectTests(t *testing.T) {
	tier.Slow(t)
	declared := declarations(t)
	for file, text := range texts(t) {
		if !strings.Contains(text, " -run ") {
			continue
		}
		for _, command := range testCommand.FindAllString(text, -1) {
			var names []string
			for _, m := range packageArg.FindAllStringSubmatch(command, -1) {
				for _, pkg := range expand(m[1], braceList, ",") {
					names = append(names, declared[pkg]...)
				}
			}
			run := runFlag.FindStringSubmatch(command)
			if run == nil || run[1] == "^$" || names == nil {
				continue
			}
			for _, pattern := range expand("("+run[1]+")", alternatives, "|") {
				selects := regexp.MustCompile(pattern).MatchString
				if !slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(name, "Test") && selects(name) }) {
					t.Errorf("%s: %s selects no test in: %s", file, pattern, command)
				}
			}
		}
	}
}
