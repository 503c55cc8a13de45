package cli

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"raftscope/engine"
	"raftscope/internal/base/human"
)

func newVersion(s streams) *cobra.Command {
	return &cobra.Command{
		Use:   "version",
		Short: "Print the versions, and what works on this system",
		Args:  argCount(0, 0, "none"),
		RunE:  func(*cobra.Command, []string) error { return writeVersion(s.out) },
	}
}

func writeVersion(w io.Writer) error {
	return emit(w, versions()+"\n"+guarantees())
}

// versions returns a line for each version, starting with raftscope's.
func versions() string {
	all := engine.Versions()
	var b strings.Builder
	fmt.Fprintf(&b, "raftscope %s\n", strings.TrimPrefix(all["raftscope"], "v"))
	delete(all, "raftscope")
	for _, name := range slices.Sorted(maps.Keys(all)) {
		fmt.Fprintf(&b, "  %s %s\n", name, all[name])
	}
	return b.String()
}

// guarantees returns a line for each thing that depends on the Go release or on the system.
func guarantees() string {
	support, err := engine.ProbeSupport()
	if err != nil {
		return "Clusters do not start here: " + human.OneLine(err) + "\n"
	}
	var b strings.Builder
	b.WriteString("On this system:\n")
	for _, g := range support.Guarantees() {
		holds := "yes"
		if g.Missing != "" {
			holds = "no: " + g.Missing
		}
		fmt.Fprintf(&b, "  %-35s%s\n", g.Name, holds)
	}
	return b.String()
}

// lostGuarantees returns what this Go release or system has cost the clusters so far, in one line. It is
// empty if everything worked, or if no cluster has run in virtual time.
func lostGuarantees() string {
	if support, ran := engine.KnownSupport(); ran {
		return support.Shortfall()
	}
	return ""
}
