package incident

import (
	"context"
	"fmt"
	"io"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/incident/serverlog"
)

// unusedMax is how many unused files a report lists.
const unusedMax = 20

// WriteText prints what the files and the logs say, with sentences of at most width columns.
func (in *Incident) WriteText(ctx context.Context, w io.Writer, width int) error {
	var b strings.Builder
	both := in.Cluster != nil && in.Story != nil
	if both {
		if f := in.Story.Findings[0]; f.Topic == serverlog.TopicUnread { // the logs come far below
			b.WriteString(human.Hang("! ", f.Headline+" "+f.Detail, width) + "\n")
		}
		b.WriteString("FROM THE FILES\n\n")
	}
	if in.Cluster != nil {
		b.WriteString(in.Cluster.Report(ctx, width))
	}
	if both {
		b.WriteString("\nFROM THE LOGS\n\n")
	}
	if in.Story != nil {
		if err := in.Story.WriteText(&b, width); err != nil {
			return err
		}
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
