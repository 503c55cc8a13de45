package html

import (
	"bytes"
	"context"
	"html/template"
	"io"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/omission"
	"raftscope/internal/explain/report"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/notes"
	"raftscope/sm"
)

// Budget is about the largest size of a page, in bytes. In a mail, it grows by a third.
const Budget = 5_000_000

// Source says where a run comes from.
type Source struct {
	Name     string // of the run
	Files    string // the arguments that give raftscope the same run, without folders
	Header   recorder.Header
	Copies   []string // the raft.db files that the nodes started with: "n1 with alpha.db"
	Warnings []string // where the recording is damaged
	Notes    notes.List

	Omissions omission.List // of its files

	// The part to show, as in window.Part.
	From  int
	Since sm.Time
	Cut   bool
}

// Page is a run as it is shown.
type Page struct {
	template *template.Template
	content  pageContent
}

// pageContent is what the templates get.
type pageContent struct {
	pageAssets
	Name, Files string
	Headline    string
	Subheads    []string // the rest of the headline
	Origin      string
	Warnings    []string
	Facts       []namedValue
	Versions    []namedValue
	Overview    *overviewChart
	Periods     *periodTable
	AllPeriods  *periodTable // nil if Periods has all rows
	Findings    []findingLine
	Notes       []noteLine // by time
	First       *featuredSection
	Messages    inlineSVG
	Logs        *logsSection
	Times       *latencySection
	Groups      []*treeGroup
	Rules       []namedValue
	LongNames   bool // of nodes
	Kinds       []kindEntry
	LeftOut     []string
	Steps       int // machines in the trees; one that is in several counts once
}

// namedValue is a line of a list of names and values.
type namedValue struct{ Name, Value string }

// pageBuilder has what the parts of a page share while they are made.
type pageBuilder struct {
	v       replay.View // always the end of the run, but a long run has it in one timeline after another
	t       *replay.Timeline
	from    int // see Source
	refs    map[sm.ID]*machineRef
	accused map[sm.ID]bool    // see runScan.accused
	kindIDs map[string]string // in the glossary, by name
	read    int               // how many moves, attributes and links the rows of a tree have looked at
}

// New makes the page of a run up to a view. It has as many trees as fit into the [Budget], the most important first. It reads a long
// run part by part, so the caller should let go of the view. New fails like window.Scan.
func New(ctx context.Context, v replay.View, src Source) (*Page, error) {
	return newPage(ctx, v, src, Budget)
}

func newPage(ctx context.Context, v replay.View, src Source, budget int) (p *Page, err error) {
	p = new(Page)
	if p.template, p.content.pageAssets, err = loadAssets(); err != nil {
		return nil, err
	}
	b := &pageBuilder{from: src.From, refs: make(map[sm.ID]*machineRef)}
	b.lookAt(v)
	c := &p.content
	sorted, pick, err := b.summarize(ctx, c, src)
	if err != nil {
		return nil, err
	}
	if c.First, err = b.featuredSection(ctx, pick); err != nil {
		return nil, err
	}

	rest, err := p.measure("page.html", c)
	if err != nil {
		return nil, err
	}
	if err := b.fill(ctx, sorted, budget-rest, p); err != nil {
		return nil, err
	}
	c.Groups, c.Steps = sorted.groups, b.place(sorted.groups)
	c.LeftOut = leftOut(c)
	return p, nil
}

// summarize gives a page all that is about the whole run. It returns the machines that may get trees, and the one to look at first.
func (b *pageBuilder) summarize(ctx context.Context, c *pageContent, src Source) (*rootGrouper, report.PickedOperation, error) {
	n, err := b.readRun(ctx, src)
	if err != nil {
		return nil, report.PickedOperation{}, err
	}
	b.describe(c, n, src)
	c.Notes = b.noteLines(n.notes)
	c.Findings = b.findings(n)
	for i, f := range c.Findings {
		c.Findings[i].Linked = b.withLinks(strings.Join(f.Texts, " "))
	}
	b.accused = n.accused()
	headline := b.headline(n)
	c.Headline, c.Subheads = headline[0], headline[1:]
	pins := b.tables(c, &n.table)
	if err := b.locate(ctx, pins); err != nil {
		return nil, n.pick, err
	}
	c.Rules = b.rules()
	c.Overview = b.overview(n, pins)
	c.Logs, c.Times, c.Kinds = b.logs(n), b.latencySection(n), b.glossary()
	c.Messages = b.messages(n)

	sorted, err := b.group(ctx, n, c.linked(sm.ID(n.pick.Operation.ID)))
	return sorted, n.pick, err
}

// measure returns how many bytes a template gives.
func (p *Page) measure(name string, data any) (int, error) {
	var out bytes.Buffer
	err := p.template.ExecuteTemplate(&out, name, data)
	return out.Len(), err
}

// Write writes the page. The same run gives the same bytes. It returns the error of w.
func (p *Page) Write(w io.Writer) error {
	return p.template.ExecuteTemplate(w, "page.html", &p.content)
}

// LeftOut lists what did not fit: "20 of 700 elections". It is empty if the page has all trees.
func (p *Page) LeftOut() []string { return p.content.LeftOut }

func leftOut(c *pageContent) (all []string) {
	for _, g := range c.Groups {
		if n := g.Missing(); n > 0 {
			all = append(all, human.Thousands(n)+" of "+human.Count(g.Total(), g.noun))
		}
	}
	return all
}
