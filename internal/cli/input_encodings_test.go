package cli

import (
	"strings"
	"testing"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/testing/tier"
)

const logWithMicroseconds = "2025-03-09T10:00:00.000Z [WARN]  raft: failed to contact: server-id=s2 time=900µs\n" +
	"2025-03-09T10:00:01.000Z [WARN]  raft: failed to contact quorum of nodes, stepping down\n"

var textsByCommand = map[string]string{
	"run":         "# a µ\nrun until leader\n",
	"open --text": logWithMicroseconds,
	"events":      `{"type":"header","versions":{"a":"µ"}}` + "\n" + `{"type":"end"}` + "\n",
}

func TestOtherLineEndsAreNamed(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	saveAs(t, "logs/good.log", logWithMicroseconds)
	const cause = "Save the file with LF or CR LF line ends"
	save := strings.NewReplacer("\n", "\r").Replace
	for command, text := range textsByCommand {
		saveAs(t, "one/a.txt", save(text))
		for _, arg := range []string{"one/a.txt", "one", "-"} {
			if all := answers(t, save(text), command+" "+arg, "raftscope:"); !strings.Contains(all, cause) {
				t.Errorf("%s %s: got %s, expected %s", command, arg, all, cause)
			}
		}
	}
	saveAs(t, "logs/other", save(logWithMicroseconds))
	if all := answers(t, "", "open --text logs", "logs/other was not read"); !strings.Contains(all, cause) {
		t.Errorf("got %s, expected %s", all, cause)
	}
}

func TestTextThatIsNotUTF8IsNamed(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	badByte := strings.NewReplacer("µ", "\xb5").Replace
	withoutBOM := func(text string) string { return inUTF16(text)[2:] }
	for _, c := range []struct {
		command string
		save    func(string) string
		want    string
	}{
		{"run", badByte, "raftscope: NAME:1:5: byte 0xb5 is not UTF-8 text. Save the file as UTF-8"},
		{"run", withoutBOM, "raftscope: NAME:1:2: byte 0x00 is not UTF-8 text. Save the file as UTF-8"},
		{"events", badByte, "raftscope: NAME:1: byte 0xb5 is not UTF-8 text. Save the file as UTF-8"},
		{"open --text", badByte, "NAME has 1 line with a NUL, a stray CR or bytes that are not UTF-8, at line 1"},
		{"open --text", withoutBOM, "raftscope: NAME is a binary file of an unknown format, or text that is not UTF-8"},
	} {
		text := c.save(textsByCommand[c.command])
		saveAs(t, "a.txt", text)
		answers(t, "", c.command+" a.txt", strings.Replace(c.want, "NAME", "a.txt", 1))
		answers(t, text, c.command+" -", strings.Replace(c.want, "NAME", "stdin", 1))
	}
}

func TestDamagedLogIsRead(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	for _, zeros := range []int{10, 3000, 9000} {
		saveAs(t, "a.log", strings.Repeat("\x00", zeros)+logWithMicroseconds+"a torn \xc2")
		answers(t, "", "open --text a.log", "steps down")
		answers(t, "", "open --text a.log", "2 lines have damaged bytes")
		answers(t, "", "open --json a.log", `"why": "bytes", "lines": 2,`)
	}
}

func TestSettingsWithFlawAreRefused(t *testing.T) {
	t.Chdir(t.TempDir())
	saveAs(t, "settings", "theme light\n# caf\xe9\n")
	if _, err := fsutil.ReadUserFile("settings", 100); err == nil || !strings.HasPrefix(err.Error(), "settings, line 2: byte 0xe9 is not UTF-8") {
		t.Errorf("got %v", err)
	}
}
