package cli

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// Each text block of the manual has a marker on the line before it, so that no output goes stale unnoticed:
//
//	<!-- output -->    lines that the nearest shell block above prints. TestDocsExamples compares them. The block can
//	                   begin and end anywhere in that output, and a line of only … stands for lines that are left out.
//	<!-- example -->   output that no test can reproduce, as from real servers. Tell the reader that their numbers will differ.
//	<!-- input -->     no output, but a file, a diagram or a format
//
// The markers transcript and screen count too: TestDocsGenerated writes those blocks.
const (
	outputMarker = "<!-- output -->"
	ellipsis     = "…"
)

var textMarker = regexp.MustCompile(`^( *<!-- (output|example|input) -->|<!-- (transcript|screen) .+ -->)$`)

// codeBlock is a fenced block of a page.
type codeBlock struct {
	line     int    // of the opening fence, from 1
	before   string // the line before that fence
	language string
	text     string // without the fence's indentation
}

func (b codeBlock) isOutput() bool { return strings.TrimSpace(b.before) == outputMarker }

func codeBlocks(page string) (all []codeBlock) {
	lines := strings.Split("\n"+page, "\n") // so that indexes are line numbers
	for i := 1; i < len(lines); i++ {
		indent, language, hasFence := strings.Cut(lines[i], "```")
		if !hasFence || strings.TrimSpace(indent) != "" {
			continue
		}
		b := codeBlock{line: i, before: lines[i-1], language: strings.TrimSpace(language)}
		for i++; i < len(lines) && strings.TrimSpace(lines[i]) != "```"; i++ {
			b.text += strings.TrimPrefix(lines[i], indent) + "\n"
		}
		all = append(all, b)
	}
	return all
}

// markerProblems lists the blocks of a page that lack a marker, or whose marker would check nothing.
func markerProblems(page string) (problems []string) {
	hasShell := false
	for _, b := range codeBlocks(page) {
		isText := b.language == "text" || b.language == ""
		switch {
		case isText && !textMarker.MatchString(b.before):
			problems = append(problems, fmt.Sprintf("%d: this block has no marker", b.line))
		case b.isOutput() && !hasShell:
			problems = append(problems, fmt.Sprintf("%d: this output has no shell block above it", b.line))
		case b.isOutput() && strings.Trim(b.text, ellipsis+" \n") == "":
			problems = append(problems, fmt.Sprintf("%d: this output shows nothing", b.line))
		}
		hasShell = hasShell || b.language == "sh"
	}
	return problems
}

// isExcerpt reports whether shown consists of whole lines of printed, in their order. Only an ellipsis can skip
// lines in between. Spaces at the end of a line do not count.
func isExcerpt(shown, printed string) bool {
	var pattern strings.Builder
	for line := range strings.Lines(shown) {
		if strings.TrimSpace(line) == ellipsis {
			pattern.WriteString(`(.*\n)*`)
		} else {
			pattern.WriteString(regexp.QuoteMeta(strings.TrimRight(line, " \n")) + ` *\n`)
		}
	}
	return regexp.MustCompile("(?m)^" + pattern.String()).MatchString(printed + "\n")
}

func TestDocsBlocksAreMarked(t *testing.T) {
	for _, page := range docs(t) {
		if !strings.HasPrefix(page, "../../docs/") && page != "../../README.md" {
			continue
		}
		for _, problem := range markerProblems(readDoc(t, page)) {
			t.Errorf("%s:%s. docs_blocks_test.go explains the markers", page, problem)
		}
	}
}

func TestDocsMarkerProblems(t *testing.T) {
	const (
		shell = "```sh\nraftscope version\n```\n"
		text  = "```text\nok\n```\n"
	)
	for page, want := range map[string][]string{
		shell + "<!-- output -->\n" + text:         nil,
		"<!-- example -->\n" + text:                nil,
		"<!-- input -->\n" + text:                  nil,
		"<!-- screen guide/a lines=1 -->\n" + text: nil,
		text:                                         {"1: this block has no marker"},
		"```\nok\n```\n":                             {"1: this block has no marker"},
		"1. Look:\n   ```text\n   ok\n   ```\n":      {"2: this block has no marker"},
		"<!-- input -->\n\n" + text:                  {"3: this block has no marker"},
		"<!-- input -->\n" + text + text:             {"5: this block has no marker"},
		shell + "<!-- outputs -->\n" + text:          {"5: this block has no marker"},
		"<!-- output -->\n" + text + shell:           {"2: this output has no shell block above it"},
		shell + "<!-- output -->\n```text\n…\n```\n": {"5: this output shows nothing"},
	} {
		if got := markerProblems(page); !slices.Equal(got, want) {
			t.Errorf("got %q, expected %q for\n%s", got, want, page)
		}
	}
}

func TestDocsExcerpts(t *testing.T) {
	const printed = "103 ok  \n\n  p50 8.2 ms\nworst exec#843\nend"
	for shown, want := range map[string]bool{
		"103 ok\n\n  p50 8.2 ms\n":    true,
		"worst exec#843\nend\n":       true,
		"…\n103 ok\n…\nend\n…\n":      true,
		"100 ok\n":                    false,
		"03 ok\n":                     false,
		"worst exec#84\n":             false,
		"p50 8.2 ms\n":                false,
		"  p50 8.. ms\n":              false,
		"103 ok\nend\n":               false,
		"end\n…\n103 ok\n":            false,
		"103 ok\n…\n103 ok\n":         false,
		"103 ok\n…\nworst exec#824\n": false,
	} {
		if got := isExcerpt(shown, printed); got != want {
			t.Errorf("got %t for %q", got, shown)
		}
	}
}
