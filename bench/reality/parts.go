package main

import (
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
)

// part is a section of results.md. It says how it was measured, so you can measure it again without the others.
type part struct {
	heading   string
	workloads []workload
	write     func(io.Writer, []comparison) // what follows the heading
}

func parts() []part {
	return []part{
		{"# Real raft and the embedded cluster\n", workloads(), writeDelays},
		{"\n## Sizes, rates and clients that wait\n", loadWorkloads(), writeLoad},
	}
}

// choose returns the parts with only the wanted workloads, unless they have none. With intact, it refuses to split a part.
func choose(wanted *regexp.Regexp, intact bool) (chosen []part, err error) {
	for _, p := range parts() {
		n := len(p.workloads)
		p.workloads = slices.DeleteFunc(p.workloads, func(w workload) bool { return !wanted.MatchString(w.name) })
		if len(p.workloads) == 0 {
			continue
		}
		if intact && len(p.workloads) < n {
			return nil, fmt.Errorf("-into replaces a table, but -run only matches %d of its %d workloads", len(p.workloads), n)
		}
		chosen = append(chosen, p)
	}
	if chosen == nil {
		return nil, errors.New("no workload has such a name")
	}
	return chosen, nil
}

// replace returns a page with a new text below the part's heading. If the page lacks the part, it comes last.
func (p part) replace(page, text string) string {
	before, old, _ := strings.Cut(page, p.heading)
	if next := strings.Index(old, "\n## "); next >= 0 {
		text += old[next:]
	}
	return before + p.heading + text
}
