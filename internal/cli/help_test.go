package cli

import (
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/paper"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/tui"
)

// The help lists the keys of the cockpit, and there is a completion script for every shell.
func TestKeysAndCompletion(t *testing.T) {
	tier.Slow(t)
	var keys strings.Builder
	if err := tui.KeysText(&keys); err != nil {
		t.Fatal(err)
	}
	if status, out, errs := command(t, "help", keysTopic); status != 0 || out != keys.String() || errs != "" || !strings.Contains(out, "truncation") {
		t.Errorf("help %s: status %d, errors %q, %d bytes, want %d", keysTopic, status, errs, len(out), keys.Len())
	}
	for _, shell := range shells {
		status, out, errs := command(t, "completion", shell)
		if status != 0 || errs != "" || !strings.Contains(out, "raftscope") || !strings.Contains(out, "__complete") {
			t.Errorf("completion %s: status %d, errors %q, %d bytes", shell, status, errs, len(out))
		}
		if path, err := exec.LookPath(shell); err == nil && shell != "powershell" {
			parse := exec.Command(path, "-n")
			parse.Stdin = strings.NewReader(out)
			if text, err := parse.CombinedOutput(); err != nil {
				t.Errorf("%s does not read its script: %v, %s", shell, err, text)
			}
		}
	}
}

// Completion offers commands, scenarios, recordings and values of flags.
func TestCompletes(t *testing.T) {
	const recordings = "rsc\n:8\n" // files with this extension
	for _, c := range []struct{ args, want string }{
		{"re", "replay\t"}, {"open trunc", "truncation\tWhat happens"}, {"open raft.db ", ":0"}, {"run truncation ", ":4"}, {"run trunc", "truncation\tWhat happens"}, {"help KE", "KEYS"},
		{"help cl", "cluster"}, {"--Trail", "--TrailingLogs"}, {"explore --nonv", "--nonvoters"},
		{"explore ", ":4"}, {"explore --merge ", ":16"}, {"explore --out ", ":16"}, {"explore --faults ", "crash"},
		{"completion ", "powershell"}, {"--theme ", "light"}, {"--PreVoteDisabled ", "true"},
		{"replay ", recordings}, {"replay x.rsc ", recordings}, {"merge x.rsc ", recordings}, {"share x.rsc ", ":4"}, {"check x.rsc ", recordings}, {"info ", recordings}, {"tree ", recordings},
		{"events ", recordings}, {"logs ", recordings}, {"nodes ", recordings}, {"history ", recordings}, {"slow ", recordings},
		{"draw ", recordings}, {"draw x.rsc --view ", "messages"}, {"draw x.rsc --theme ", "gray"}, {"draw x.rsc -o ", "svg\npng\n:8\n"},
	} {
		status, out, _ := command(t, append([]string{"__complete"}, strings.Split(c.args, " ")...)...)
		if status != 0 || !strings.Contains(out, c.want) {
			t.Errorf("%s: status %d, %q, expected %q", c.args, status, out, c.want)
		}
	}
}

func TestEveryOptionCompletesToValues(t *testing.T) {
	for _, o := range grammar.Options() {
		_, out, _ := command(t, "__complete", "--"+o.Name, "")
		offered, _, _ := strings.Cut(out, ":")
		for line := range strings.Lines(offered) {
			if err := o.Set(new(grammar.DefaultCluster()), strings.TrimSpace(line)); err != nil {
				t.Errorf("--%s: %v", o.Name, err)
			}
		}
	}
}

// The manual page has every command, and each flag once.
func TestManualPage(t *testing.T) {
	status, out, errs := command(t, "help", "--man")
	if status != 0 || errs != "" || !strings.HasPrefix(out, ".TH RAFTSCOPE 1 ") {
		t.Fatalf("status %d, errors %q:\n%s", status, errs, out)
	}
	for _, name := range commandNames(newRoot(streams{})) {
		if !strings.Contains(out, "\n.SS raftscope "+name) {
			t.Errorf("%s is missing", name)
		}
	}
	for _, flag := range []string{`\-\-nodes N`, `\-\-record FILE`} {
		if n := strings.Count(out, "\n.B "+flag+"\n"); n != 1 {
			t.Errorf("%s is explained %d times", flag, n)
		}
	}
}

func TestManualPageListsTheEnvironment(t *testing.T) {
	_, man, _ := command(t, "help", "--man")
	_, section, _ := strings.Cut(man, "\n.SH ENVIRONMENT\n")
	for _, v := range envVariables {
		for _, name := range v.names {
			if !regexp.MustCompile(`(?m)^\.B .*\b` + name + `\b`).MatchString(section) {
				t.Errorf("%s is missing", name)
			}
		}
	}
}

func TestHelpSaysHowToBegin(t *testing.T) {
	_, out, _ := command(t, "--help")
	if !regexp.MustCompile(`\bw\b.*write.*\bs\b.*step.*\bX\b.*truncate`).MatchString(out) {
		t.Errorf("no line says how to write, step and truncate:\n%s", out)
	}
}

func TestHelpFitsOneScreen(t *testing.T) {
	_, out, _ := command(t, "--help")
	if n := strings.Count(out, "\n"); n > 40 {
		t.Errorf("%d lines, expected at most 40:\n%s", n, out)
	}
	_, cluster, _ := command(t, "help", clusterTopic)
	for line := range strings.SplitSeq(out+cluster, "\n") {
		if len(line) > plainColumns {
			t.Errorf("too wide: %s", line)
		}
	}
	_, commands, _ := strings.Cut(out, mainGroup)
	commands, _, _ = strings.Cut(commands, flagsSection)
	main, more, _ := strings.Cut(commands, "More commands")
	for _, c := range newRoot(streams{}).Commands() {
		if !strings.Contains(main, c.Short) && !slices.Contains(strings.Fields(strings.ReplaceAll(more, ",", "")), c.Name()) {
			t.Errorf("the help does not name %s", c.Name())
		}
	}
	_, explore, _ := command(t, "explore", "--help")
	for _, help := range []string{out, explore} {
		if !strings.Contains(help, "raftscope help cluster") || strings.Contains(help, "--TrailingLogs") {
			t.Errorf("expected a pointer to the cluster flags instead of their list:\n%s", help)
		}
	}
}

func TestHelpNamesPagesThatExist(t *testing.T) {
	_, man, _ := command(t, "help", "--man")
	pages := regexp.MustCompile(`docs/[\w/-]+\.md`).FindAllString(man, -1)
	if len(pages) == 0 {
		t.Error("the help names no page")
	}
	for _, page := range pages {
		if _, err := os.Stat("../../" + page); err != nil {
			t.Error(err)
		}
	}
}

func TestHelpPaper(t *testing.T) {
	status, out, errs := command(t, "help", "paper")
	if status != statusOK {
		t.Fatalf("status %d: %s", status, errs)
	}
	words := strings.Join(strings.Fields(out), " ")
	for _, d := range paper.Differences {
		for _, want := range []string{d.Paper, d.Raft, "raftscope open " + d.Scenario, d.Commands} {
			if !strings.Contains(words, want) {
				t.Errorf("the help lacks %q", want)
			}
		}
	}
}
