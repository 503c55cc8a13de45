package lint

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// In a large package, a file's name begins with its topic, so the listing is a table of contents. The package's comment explains
// the topics, below this heading.
const topicsHeading = "# Topics\n"

// prefixesMax is how many different beginnings the names of a package's files can have without a list of topics.
const prefixesMax = 20

var topicItem = regexp.MustCompile(`(?m)^ +- ([a-z0-9]+): `)

// topicOf returns what a file's name begins with.
func topicOf(file string) string {
	topic, _, _ := strings.Cut(strings.TrimSuffix(path.Base(file), ".go"), "_")
	return topic
}

// topicProblems compares a package's comment with the names of its files.
func topicProblems(comment string, files []string) (all []string) {
	used := map[string]bool{}
	for _, file := range files {
		used[topicOf(file)] = true
	}
	delete(used, "doc")

	_, section, hasTopics := strings.Cut(comment, topicsHeading)
	if !hasTopics && len(used) > prefixesMax {
		return []string{"group its files by topic, and list the topics in its comment"}
	} else if !hasTopics {
		return nil
	}

	section, _, _ = strings.Cut(section, "\n# ")
	for _, item := range topicItem.FindAllStringSubmatch(section, -1) {
		if !used[item[1]] {
			all = append(all, "no file has the topic "+item[1])
		}
		delete(used, item[1])
	}
	for _, topic := range slices.Sorted(maps.Keys(used)) {
		all = append(all, "its comment lacks the topic "+topic+". Add it, or begin the file's name with another one")
	}
	return all
}

func TestFilesHaveTopics(t *testing.T) {
	comments, files := map[string]string{}, map[string][]string{}
	for file, f := range goFiles(t) {
		if pkg := path.Dir(file); isProduct(file) {
			comments[pkg] += f.Doc.Text()
			files[pkg] = append(files[pkg], file)
		}
	}
	for pkg := range files {
		for _, problem := range topicProblems(comments[pkg], files[pkg]) {
			t.Errorf("%s: %s", pkg, problem)
		}
	}
}

func TestTopicProblems(t *testing.T) {
	const comment = "Package p is an example.\n\n" + topicsHeading + "\n  - entry: log entries\n  - node: servers\n"
	for files, want := range map[string]int{
		"doc.go entry.go entry_fate.go node_log.go": 0,
		"entry.go":                 1,
		"entry.go node.go calm.go": 1,
	} {
		if got := topicProblems(comment, strings.Fields(files)); len(got) != want {
			t.Errorf("%s: got %q, want %d problems", files, got, want)
		}
	}
	if many := strings.Split("abcdefghijklmnopqrstu", ""); topicProblems("", many) == nil || topicProblems("", many[1:]) != nil {
		t.Errorf("only more than %d prefixes need topics", prefixesMax)
	}
}
