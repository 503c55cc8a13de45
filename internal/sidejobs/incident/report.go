package incident

import (
	"context"
	"fmt"
	"io"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/incident/serverlog"
	"raftscope/internal/stores/evidence"
)

// unusedMax is how many unused files a report lists.
const unusedMax = 20

// WriteText prints one story: what happened, what was wrong, how the files ended, and what was read.
func (in *Incident) WriteText(ctx context.Context, w io.Writer, opt serverlog.TextOptions) error {
	var b strings.Builder
	width := opt.Width
	if in.Story != nil {
		b.WriteString(in.Story.Overview(opt) + in.Story.FindingsText(opt))
	}
	if in.Story != nil && in.Cluster != nil {
		b.WriteString("IN THE DATA DIRECTORIES\n\n")
	}
	if in.Cluster != nil && opt.All {
		b.WriteString(in.Cluster.Report(ctx, width, evidence.WithShares))
	} else if in.Cluster != nil {
		b.WriteString(in.Cluster.Report(ctx, width))
	}
	if in.Story != nil && in.Cluster != nil {
		b.WriteString("\n")
	}
	if in.Story != nil {
		b.WriteString(in.Story.SourcesText(opt))
	}

	if len(in.Unused) > 0 {
		b.WriteString("\nOther files\n")
	}
	for _, u := range in.Unused[:min(len(in.Unused), unusedMax)] {
		fmt.Fprintf(&b, "  %s\n", strings.Join(human.Wrap(human.Clean(u.Path+": "+u.What), width-4), "\n    "))
	}
	if more := len(in.Unused) - unusedMax; more > 0 {
		fmt.Fprintf(&b, "  and %d more\n", more)
	}
	_, err := io.WriteString(w, b.String())
	return err
}
