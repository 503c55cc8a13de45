package serverlog

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"sync"

	"raftscope/internal/sidejobs/incident/serverlog/envelope"
)

// An alarm is a line that raft has not written, but that rules out an all-clear: the death of the process,
// a failed start, or an error of the application about raft.

func isAlarm(k Kind) bool { return endsProcess(k) || k == AppError || k == NeighborFailed }

func endsProcess(k Kind) bool { return k == Panicked || k == Died || k == StartFailed }

// deathWording is how the runtime, the kernel or a supervisor says that a process has ended, or is about to. Its pattern can have
// the groups "why", "program" and "host". Without "why", the whole match says why.
type deathWording struct {
	word    string // in lower case; every match has it
	kind    Kind
	reason  Reason
	pattern *regexp.Regexp
}

func dies(word string, kind Kind, reason Reason, pattern string) deathWording {
	return deathWording{word, kind, reason, regexp.MustCompile(pattern)}
}

const (
	unit = `(?:(?P<program>\S+)\.(?:service|scope):? .*)?`
	// podState comes before a state of Kubernetes in kubectl's output and kubelet's log, but not in a sentence.
	podState = `(?:^"?|(?P<host>\S+)\s+\d+/\d+\s+|(?i:reason|status|state)\W+|[(=]"?|(?:with|[Tt]erminated:?|^(?i:container|pod)(?: \S+)?(?: was)?) )`
)

var deathWordings = []deathWording{
	dies("panic: ", Panicked, "", `^panic: (?P<why>.+?)(?: \[recovered.*\])?$`),
	dies("fatal error", Died, Fatal, `^fatal error: (?P<why>.+)`),
	dies("out of memory", Died, OutOfMemory, `^runtime: out of memory`),
	dies("sigsegv", Died, Fatal, `^SIGSEGV: .+`),
	dies("sigbus", Died, Fatal, `^SIGBUS: .+`),
	dies("sigabrt", Died, Fatal, `^SIGABRT: .+`),
	dies("sigquit", Died, Fatal, `^SIGQUIT: .+`),

	dies("killed", Died, OutOfMemory, `Killed process \d+ \((?P<program>[^)]+)\)`),
	dies("out of memory", Died, OutOfMemory, `Kill process \d+ \((?P<program>[^)]+)\)`),
	dies("oom-kill", Died, OutOfMemory, `oom-kill:.*task=(?P<program>[^,]+)`),
	dies("oom-kill", AppError, "", `invoked oom-killer`),
	dies("segfault", Died, Exited, `^(?P<why>segfault) at `),

	dies("killed", Died, OutOfMemory, unit+`killed by the OOM killer`),
	dies("memory pressure", Died, OutOfMemory, `Killed \S*/(?P<program>[^/]+)\.(?:service|scope) due to memory pressure`),
	dies("watchdog", Died, Exited, unit+`(?P<why>Watchdog timeout)`),
	dies("exited", Died, Exited, unit+`(?P<why>[Mm]ain process exited, code=\w+, status=[\w/]+)`),
	dies("with result", Died, Exited, unit+`(?P<why>Failed with result '[\w-]+')`),
	dies("(result", Died, Exited, `Active: .*\((?P<why>Result: [\w-]+)\)`),
	dies("dumped core", Died, Exited, `Process \d+ \((?P<program>[^)]+)\) .*(?P<why>dumped core)`),
	dies("too quickly", StartFailed, Exited, unit+`(?P<why>[Ss]tart request repeated too quickly)`),

	dies("killed", Died, OutOfMemory, podState+`OOMKilled(?:$|[^"]|"(?:$|[^:]|: ?true))`),
	dies("crashloop", Died, Exited, podState+`(?P<why>CrashLoopBackOff)`),
	dies("back-off", Died, Exited, `Back-off restarting failed container`),
	dies("liveness", Died, Exited, `Container (?P<program>\S+) (?P<why>failed liveness probe)`),
	dies("liveness", AppError, "", `Liveness probe failed`),
	dies("evicted", Died, Exited, podState+`(?P<why>Evicted)\b`),
	dies("exit code", Died, Exited, `^Exit Code:\s+\d+|terminated with exit code \d+`),

	dies("exited", Died, Exited, `^(?P<host>\S+) (?P<why>exited with code \d+)`),
	dies("exited", Died, Exited, `(?P<why>Exited \(\d+\)) .* ago`),
	dies("not expected", Died, Exited, `(?P<program>\S+) \((?P<why>[^;]+); not expected\)`),
	dies("killed", Died, Exited, `(?:^|: +\d+ |^signal: )(?P<why>[Kk]illed)(?:$|  )`),
	dies("segmentation", Died, Exited, `(?:^|: +\d+ |^signal: )(?P<why>[Ss]egmentation fault)(?:$|  | \()`),
	dies("exit status", Died, Exited, `^exit status \d+$`),
}

var (
	// orderly matches the exit of a process that has finished, or was asked to stop by SIGINT or SIGTERM.
	orderly = regexp.MustCompile(`(?i)(?:code:? +|status[= ]|\()(?:0|130|143)\b|status=(?:2/INT|15/TERM)|SIGTERM`)
	// sentenceWord matches the words by which a person's sentence differs from a machine's.
	sentenceWord = regexp.MustCompile(`(?i)(?:^| )(?:i|we|my|our|you|it|the|is|are|was|were|gets?|got|see|why|when|because)(?: |$)`)
	// failedStart matches an application that cannot start itself or raft.
	failedStart = regexp.MustCompile(`(?i)(?:cannot|could not|couldn't|failed to|unable to|error) (?:` +
		`(?:start|initiali[sz]|init)(?:e|ing)?(?: (?:the|consul|nomad|vault))?(?: (?:agent|server|node|core|storage(?: of type \w+)?))?|` +
		`open(?:ing)? (?:the )?store|` +
		`(?:start|initiali[sz]|init|creat|open|set ?up|setting up)(?:e|ing)? (?:the |a |new )*raft(?: (?:node|server|store|storage|cluster|instance|backend))?` +
		`)(?:[:"]|\.?$)|\bnew ?raft: `)
)

// Words in lower case that choose the errors of an application.
var (
	raftErrors = []string{"cluster leader", "no leader", "the leader", "not leader", "known leader", "leader not", "leadership", "quorum",
		"enqueuing", "log not found", "for barrier", "apply log", "only works on new clusters"}
	hostErrors   = []string{"out of memory", "allocate memory", "no space left", "open files", "panic:", "panic "}
	startWords   = []string{"start", "initiali", "open store"}
	failureWords = []string{"failed", "failure", "error:", "error ", "error=", "err=", "cannot ", "could not ", "unable to ", "panic "}
)

// deathWords has the word of each of the deathWordings.
var deathWords = func() (words []string) {
	for _, w := range deathWordings {
		words = addNew(words, w.word)
	}
	return words
}()

var deathIndex = sync.OnceValue(func() *envelope.Words { return envelope.NewWords(deathWords...) })

// alarmWords returns the words that make a line worth parsing. Every alarm has one of them, or mentions raft.
func alarmWords() []string {
	words := slices.Concat(deathWords, raftErrors, hostErrors, []string{"goroutine", "fata[0", "[ftl] ", "z ftl ", "m ftl ",
		"t start", "to start", "r starting", "t initiali", "to initiali", "r initiali", "open store"})
	for _, end := range " :]\"\t\x1b" { // of a level
		words = append(words, "fatal"+string(end), "panic"+string(end))
	}
	return words
}

func hasAny(text string, words []string) bool {
	return slices.ContainsFunc(words, func(w string) bool { return strings.Contains(text, w) })
}

// parseAlarm gives a Kind to a line that is not raft's. It reports whether the line is an alarm.
func parseAlarm(l *envelope.Line, r *lineRecord) bool {
	text := r.Line.Text
	if deathIndex().In([]byte(text)) && parseDeath(l, r) {
		return true
	}
	if program, ok := strings.CutPrefix(text, "Failed to start "); ok && string(l.Program) == "systemd" {
		r.Kind, r.Reason, r.Crash = StartFailed, Exited, &Crash{Program: strings.TrimSuffix(program, ".")}
		return true
	}
	if l.Level != "" && l.Level != "ERROR" && l.Level != "WARN" {
		return false
	}
	lower := strings.ToLower(text)
	complains := l.Level == "ERROR" || l.Level == "WARN" && mentionsRaft(text) || hasAny(lower, failureWords)
	if !complains || isFrame(text) {
		return false
	}
	// Without a time and a level, only the form tells an error from a sentence about one.
	head, _, hasCause := strings.Cut(text, ": ")
	if !l.Logged() && (!hasCause || strings.HasPrefix(text, "#") || sentenceWord.MatchString(head)) {
		return false
	}
	aboutRaft := mentionsRaft(text) || mentionsRaft(string(l.Logger)) || hasAny(lower, raftErrors)
	var start []int
	if l.Level != "WARN" && (mentionsRaft(text) || hasAny(lower, startWords)) {
		start = failedStart.FindStringIndex(text)
	}
	concernsRaft := aboutRaft && (l.Logged() || mentionsRaft(text))           // without a logger's prefix, it may be prose
	hostFails := l.Logged() && l.Level != "WARN" && hasAny(lower, hostErrors) // that hits raft too
	switch r.Err = errorIn(text); {
	case start != nil && (l.Fatal || mentionsRaft(text) || isWholeServer(text[:start[0]]) && isWholeServer(string(l.Logger))):
		r.Kind, r.Err, r.Crash = StartFailed, cmp.Or(r.Err, text), &Crash{}
	case l.Fatal:
		r.Kind, r.Reason, r.Err, r.Crash = Died, Fatal, withItsError(text, r.Err), &Crash{}
	case start != nil, concernsRaft, hostFails:
		r.Kind = AppError
	}
	return r.Kind != ""
}

// isWholeServer reports whether a logger, or the words before "failed to start", mean the server and not a part like its telemetry.
func isWholeServer(subject string) bool {
	subject = strings.ToLower(strings.Trim(subject, "=>:[] "))
	return slices.Contains(raftPrograms, subject) || slices.Contains([]string{"", "agent", "server", "node", "core", "main", "app"}, subject)
}

// parseDeath reads a line that has one of the deathWordings.
func parseDeath(l *envelope.Line, r *lineRecord) bool {
	text, lower := r.Line.Text, strings.ToLower(r.Line.Text)
	for _, w := range deathWordings {
		if !strings.Contains(lower, w.word) {
			continue
		}
		m := w.pattern.FindStringSubmatch(text)
		if m == nil {
			continue
		}
		group := func(name string) string {
			if i := w.pattern.SubexpIndex(name); i > 0 {
				return m[i]
			}
			return ""
		}
		why := cmp.Or(group("why"), m[0])
		recovered := w.kind == Panicked && len(l.Logger) > 0 && !l.Fatal && !l.FromRaft() // the runtime has no logger
		quoted := !l.Logged() && (strings.HasPrefix(text, "#") || sentenceWord.MatchString(text[:strings.Index(text, m[0])]))
		if recovered || quoted || w.reason == Exited && orderly.MatchString(why) {
			return false
		}
		r.Kind, r.Reason, r.Err = w.kind, w.reason, strings.Join(strings.Fields(why), " ")
		if w.kind == AppError {
			r.Err = ""
		}
		r.Crash = &Crash{Program: group("program"), host: group("host")}
		lacksMemory := w.reason == OutOfMemory || hasAny(why, []string{"out of memory", "cannot allocate memory", "oom-kill"})
		if w.kind == Died && lacksMemory {
			r.Reason, r.Err = OutOfMemory, "out of memory"
		}
		return true
	}
	return false
}

// withItsError returns a message with its error, and without its other values.
func withItsError(text, err string) string {
	if err == "" {
		return text
	}
	message, _, _ := strings.Cut(text, ": ")
	message, _, _ = strings.Cut(message, " err")
	return message + ": " + err
}

// mentionsRaft finds raft, Raft, RAFT and setupRaft, but not draft.
func mentionsRaft(text string) bool {
	for rest := text; ; {
		before, after, ok := strings.Cut(rest, "raft")
		if !ok {
			return strings.Contains(text, "Raft") || strings.Contains(text, "RAFT")
		}
		if n := len(before); n == 0 || before[n-1]|0x20 < 'a' || before[n-1]|0x20 > 'z' {
			return true
		}
		rest = after
	}
}

// stackReader reads the stack of the goroutine that has crashed, from the lines after a panic or a fatal error.
type stackReader struct {
	crash     *Crash // nil unless lines are expected
	lines     int
	goroutine bool // its header has come
}

// maxTrace is how many lines after a crash can belong to its stack. Go prints two for each call.
const maxTrace = 120

var (
	// goroutineHeader captures the state. The envelope drops the labels that follow it, unless they are cut off.
	goroutineHeader = regexp.MustCompile(`goroutine \d+ [^\[]*\[([^\[\]{]*)(?:\]:?$|\] \{| labels:\{)`)
	// frame matches a call, and captures the last part of its package's path with its function.
	frame = regexp.MustCompile(`(?:^|\s)((?:[\w.@~-]+/)*)([\w%-]+\.[\w.()*\[\]-]*[\w\]])\([^()]*\)$`)
)

// isFrame reports whether a line is a part of a stack.
func isFrame(text string) bool {
	return strings.HasPrefix(text, "created by ") || strings.Contains(text, ".go:") && strings.Count(text, " ") <= 1 ||
		strings.HasSuffix(text, ")") && frame.MatchString(text)
}

// read takes the next line that is not raft's.
func (t *stackReader) read(text string) {
	if t.lines++; t.crash == nil {
		return
	}
	header := goroutineHeader.FindStringSubmatch(text)
	if t.lines > maxTrace || strings.Contains(text, "created by ") || header != nil && (t.goroutine || !strings.HasPrefix(header[1], "running")) {
		t.goroutine, t.crash = t.goroutine || header != nil, nil
		return
	}
	t.goroutine = t.goroutine || header != nil
	m := frame.FindStringSubmatch(text)
	if m == nil || strings.HasPrefix(m[1]+m[2], "runtime") || strings.HasPrefix(m[2], "testing.") {
		return
	}
	function, inRaft := m[2], strings.HasSuffix(m[1], "hashicorp/") && strings.HasPrefix(m[2], "raft.")
	if inRaft { // Markdown can turn the star into an underscore
		function, _, _ = strings.Cut(strings.NewReplacer("raft.(*Raft).", "", "raft.(_Raft).", "", "raft.", "").Replace(function), ".func")
	}
	switch {
	case t.crash.Function == "":
		t.crash.Function = function
	case inRaft:
		t.crash.Caller = function
	}
	if inRaft {
		t.crash = nil
	}
}
