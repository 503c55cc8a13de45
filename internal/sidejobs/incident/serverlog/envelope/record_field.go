package envelope

import (
	"bytes"
	"strings"

	"raftscope/internal/base/plaintext"
)

// recordField is a value in a record. Of a path like kubernetes.pod.name, it has the last two parts.
type recordField struct {
	parent, key string
	value       []byte
	line        int // 0 if it is that of its record
	total       int // bytes of the record up to here
}

func newField(parent, key string, value []byte) recordField {
	if dot := strings.LastIndexByte(key, '.'); dot >= 0 {
		parent, key = key[:dot], key[dot+1:]
	}
	return recordField{parent: parent[strings.LastIndexByte(parent, '.')+1:], key: key, value: value}
}

// fieldRole is what a field means.
type fieldRole uint8

const (
	valueRole fieldRole = iota // of the message, or unknown
	messageRole
	timeRole
	levelRole
	loggerRole
	programRole
	podRole
	hostRole
	containerRole
	pathRole
	labelsRole // several fields in one
	ignoredRole
)

// roles has the usual keys, in lower case and with only their letters.
var roles = func() map[string]fieldRole {
	all := map[string]fieldRole{}
	for r, keys := range map[fieldRole]string{
		messageRole:   "message msg log line raw content text textpayload body bodystringvalue shortmessage logmessage logentry logline event",
		timeRole:      "time timestamp ts t date datetime realtimetimestamp timeunixnano timegenerated eventtime timeutc timestamputc tsns",
		levelRole:     "level lvl severity severitytext loglevel status",
		loggerRole:    "module logger loggername component subsystem action",
		programRole:   "syslogidentifier program programname ident app appname service",
		podRole:       "pod podname kspodname kubernetespodname",
		hostRole:      "host hostname node nodename nodeid server servername instance instanceid computer machine ksnodename",
		containerRole: "container containername logstream logstreamname",
		pathRole:      "filename filepath",
		labelsRole:    "labels labelset streamlabels tags fields metadata attributes resource resourceattributes kubernetes",
		ignoredRole:   "caller stream stacktrace pid",
	} {
		for key := range strings.FieldsSeq(keys) {
			all[key] = r
		}
	}
	return all
}()

func (f recordField) role() fieldRole {
	if f.key == "node" && (hasPrefix(f.value, "Node at ") || hasPrefix(f.value, "{")) { // raft's own
		return valueRole
	}
	path := appendLetters(make([]byte, 0, 64), f.parent)
	keyAt := len(path)
	path = appendLetters(path, f.key)
	if r, ok := roles[string(path)]; ok {
		return r
	}
	return roles[string(path[keyAt:])]
}

func appendLetters(to []byte, key string) []byte {
	for i := range len(key) {
		if isLetter(key[i]) {
			to = append(to, key[i]|0x20)
		}
	}
	return to
}

// describe takes what a field says about a line, other than its time. A field is near if the program wrote it, not a collector.
func (l *Line) describe(f recordField, near bool) {
	if f.parent == "labelTypes" { // Grafana says there how it stores each label
		return
	}

	value, source := plaintext.Tidy(bytes.TrimSpace(f.value)), Spare
	switch f.role() {
	case messageRole, timeRole, ignoredRole:
		return
	case labelsRole:
		l.describeLabels(value)
		return
	case levelRole:
		if level := levelOf(withoutOffset(value)); level != "" && (l.Level == "" || near && !strings.EqualFold(f.key, "status")) {
			l.Level = level
		}
		return
	case loggerRole:
		if near && !isRafts(l.Logger) {
			l.Logger = value
		}
	case programRole:
		l.Program = value
	case podRole:
		source = Pod
	case hostRole:
		source = Host
	case containerRole:
		source = Container
	case pathRole:
		source = Path
	}
	if source != Spare && !isBlank(value) || wordLen(value) == len(value) && isName(value) {
		l.addName(source, f.key, value)
	}
}

// describeLabels reads the labels in a cell, however they are quoted: {"pod": "a"}, {pod="a"}, pod=a or pod:a.
func (l *Line) describeLabels(text []byte) {
	const quotes = `"' `
	for len(text) > 0 {
		key := text[:wordLen(text)]
		text = bytes.TrimLeft(text[max(len(key), 1):], quotes)
		if len(key) == 0 || !hasPrefix(text, ":") && !hasPrefix(text, "=") {
			continue
		}

		text = bytes.TrimLeft(text[1:], quotes)
		f := newField("", string(key), text[:wordLen(text)])
		text = text[len(f.value):]
		l.describe(f, false)
	}
}

// isBlank reports whether a value is how exports write that there is none.
func isBlank(value []byte) bool {
	switch string(value) {
	case "", "-", "{}", "null", "NULL", "N/A", "n/a", "NA", "#N/A", "(empty)":
		return true
	}
	return false
}
