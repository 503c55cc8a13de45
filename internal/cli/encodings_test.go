package cli

import (
	"strings"
	"testing"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/testing/tier"
)

const logWithMicroseconds = "2025-03-09T10:00:00.000Z [WARN]  raft: failed to contact: server-id=s2 time=900µs\n" +
	"2025-03-09T10:00:01.000Z [WARN]  raft: failed to contact quorum of nodes, stepping down\n"

func TestOtherEncodingsAreNamed(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	saveAs(t, "logs/good.log", logWithMicroseconds)
	for cause, save := range map[string]func(string) string{
		"UTF-16 without a BOM: save it as UTF-8": func(text string) string { return inUTF16(text)[2:] },
		"Windows-1252: save it as UTF-8":         strings.NewReplacer("µ", "\xb5").Replace,
		"LF or CR LF: save it as UTF-8":          strings.NewReplacer("\n", "\r").Replace,
	} {
		for command, text := range map[string]string{
			"run":         "# a µ\nrun until leader\n",
			"open --text": logWithMicroseconds,
			"events":      `{"type":"header","versions":{"a":"µ"}}` + "\n" + `{"type":"end"}` + "\n",
		} {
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
