package cli

// envVariable describes environment variables that have one effect.
type envVariable struct {
	names  []string
	effect string // backquotes mark code
	page   string // the manual's page with the details, from the root of the source; it can be empty
}

// envVariables are the environment variables for users. The man page shows this list.
// TestEnvironmentIsListed fails if the code reads a variable that is missing here.
var envVariables = []envVariable{
	{
		names:  []string{"RAFTSCOPE_DATA", "TMPDIR"},
		effect: "Chooses the directory for the nodes' files and for unpacked archives. Other temporary files go to `TMPDIR`.",
		page:   "docs/reference/simulation.md",
	},
	{
		names:  []string{"RAFTSCOPE_PAYLOAD"},
		effect: "Sets how much your tests record of commands and responses: `on`, `off` or `deep`.",
		page:   "docs/reference/recorder.md",
	},
	{
		names:  []string{"RAFTSCOPE_RECORD"},
		effect: "Names the directory in which programs and tests from `raftscope go` keep their recordings.",
		page:   "docs/your-system/servers.md",
	},
	{
		names:  []string{"RAFTSCOPE_WINDOW"},
		effect: "Sets the number of events in each window of a long run.",
		page:   "docs/reference/limits.md",
	},
	{
		names:  []string{"RAFTSCOPE_CHECKPOINTS"},
		effect: "With `off`, Linux works without checkpoints, like the other systems.",
		page:   "docs/reference/limits.md",
	},
	{
		names:  []string{"RAFTSCOPE_SOURCE"},
		effect: "Names a clean checkout of raft for the source view. It must be the raft release that raftscope was built with.",
		page:   "docs/debug/source.md",
	},
	{
		names:  []string{"RAFTSCOPE_SEED"},
		effect: "Replaces the fixed seeds of `sim.Test`. Give a number or `random`.",
	},
	{
		names:  []string{"RAFTSCOPE_OUTPUT"},
		effect: "Names a file for the output of your own FSM.",
		page:   "docs/your-system/fsm.md",
	},
	{
		names:  []string{"RAFTSCOPE_PATIENCE"},
		effect: "Sets how long your FSM may take in real time. By default, it may block for `2s` and compute for `5s`.",
	},
	{
		names:  []string{"OTEL_EXPORTER_OTLP_HEADERS", "OTEL_EXPORTER_OTLP_TRACES_HEADERS"},
		effect: "Adds headers for the collector that you export to.",
		page:   "docs/formats/exports.md",
	},
	{
		names:  []string{"SSL_CERT_FILE"},
		effect: "On Linux, names the certificate authority to trust for that collector.",
	},
	{
		names:  []string{"NO_COLOR"},
		effect: "Any non-empty value turns off colors.",
	},
	{
		names:  []string{"TERM", "COLORTERM"},
		effect: "Describes your terminal and its colors. The cockpit refuses `TERM=dumb`.",
	},
	{
		names:  []string{"GOMEMLIMIT"},
		effect: "Limits raftscope's memory, for example to `2GiB`.",
		page:   "docs/reference/limits.md",
	},
	{
		names:  []string{"GOGC", "GODEBUG", "GORACE"},
		effect: "Configures Go's runtime. A cluster in virtual time ignores `GOGC` and `GODEBUG`.",
	},
	{
		names:  []string{"GOMODCACHE", "GOPATH", "GOENV"},
		effect: "Locates Go's module cache, where the source view looks for raft.",
	},
	{
		names:  []string{"PATH"},
		effect: "Must lead to `go` for `raftscope go`, and to `dlv` for `raftscope debug`.",
	},
	{
		names:  []string{"HOME"},
		effect: "Names your home directory, `~`.",
	},
	{
		names: []string{"XDG_CACHE_HOME"},
		effect: "Holds `raftscope/`, the cache for long runs and for the source that `raftscope go` builds. " +
			"The default is your system's cache directory.",
		page: "docs/reference/limits.md",
	},
	{
		names: []string{"XDG_STATE_HOME"},
		effect: "Holds `raftscope/`, with the prompt's `history`, your progress in `learn`, and copies of your last `runs`. " +
			"The default is `~/.local/state`.",
	},
	{
		names: []string{"XDG_CONFIG_HOME"},
		effect: "Holds `raftscope/settings`. The default is `~/.config`. " +
			"macOS always uses `~/Library/Application Support`, and Windows `%AppData%`.",
	},
}
