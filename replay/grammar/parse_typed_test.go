package grammar

import (
	"reflect"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/unicode/norm"

	"raftscope/replay/cond/words"
)

func TestSlipsAreNamed(t *testing.T) {
	for line, want := range map[string]string{
		"write n1 cas x 1 retry wait":           "the value is missing. If retry",
		"write n1 append x timeout=1s":          "the value is missing",
		"write n1 set x \u3000 wait":            "the value is missing",
		"read n1 get wait":                      "the key is missing",
		"write n1 set x “Paris” wait":           `got the smart quotes “...”: write "..."`,
		"write n1 set x „New York“":             "smart quotes „...“",
		"write n1 set x «\u00a0a\u00a0»":        "smart quotes «...»",
		"write n1 set x 'a'":                    "single quotes",
		`write n1 set x "a b” wait`:             "without smart quotes",
		`write n1 set x “a b" wait`:             "without smart quotes",
		"break (text:‘a’)":                      "smart quotes",
		"cluster disk=10 ms seed=1 # 5 ms":      `got "10 ms": write 10ms, without a space`,
		"cluster disk=10\u202fms ; wrong":       `got "10 ms": write 10ms,`,
		"cluster SnapshotInterval=2 min":        "write 2m,",
		"advance 1,5s":                          "write 1.5s,",
		"advance １０ｍｓ":                          "write 10ms, in ASCII",
		"cluster net=1ms-3ms":                   `got "1ms-3ms": write 1ms..3ms, with two dots`,
		"cluster net=1–3 ms":                    "write 1ms..3ms,",
		"cluster net=1ms .. 3ms":                "write 1ms..3ms,",
		"cluster net=3ms-1ms":                   "LO not above HI",
		"cluster nodes = 3":                     `got "nodes = 3": write nodes=3,`,
		"cluster names=a, b":                    "write a,b,",
		"cluster bandwidth=100M rpc-timeout=1m": `got "100M": write 100Mbit, if it means bits`,
		"bandwidth n1>n2 100mb/s":               "write 100mbit, if it means bits",
		"write n1 set x 1 size=15Mb":            "write 15Mbit, if it means bits. For bytes, write the unit like MB",
		"client size=15 MB":                     "write 15MB, without a space",
		"cluster snapshot-size=1,5GB":           "write 1.5GB,",
		"cluster disk-rate=0MB/s":               "1Kbit to 1Tbit",
		"client rate=1,000":                     "write 1000,",
		"expect commit n2 ≥ 2":                  "write >=",
		"write n1 incr x −5":                    "write -5,",
		"print logs —views":                     "write --views,",
	} {
		_, atPrompt := Parser{}.Line(1, line)
		_, inFile := ParseFile("a", strings.NewReader(line))
		for _, err := range []error{atPrompt, inFile} {
			if err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("%s: got %v, want %s", line, err, want)
			}
		}
	}
}

func TestOperandsAsTyped(t *testing.T) {
	for text, want := range map[string]string{
		"set 名前\u3000太郎 wait": "名前|太郎", "set k 山田\u3000太郎 wait": "k|山田\u3000太郎", "set e\u0301 1\u200b\u00a0": "é|1",
		`set k "wait"`: "k|wait", "set k wait wait": "k|wait", "cas k wait go": "k|wait|go", "set k x2": "k|x2", "incr retry wait": "retry",
		"set a=b c": "a=b|c", "set l’été 5”": "l’été|5”", "set k 'tis": "k|'tis", "set k 1ms-3ms": "k|1ms-3ms",
		"set k \"“e\u0301”\u00a0\u200b \"":              "k|“e\u0301”\u00a0\u200b ",
		"set e\u0301 1\nwrite n1 set k \"e\u0301 a\"":   "é|1",
		"set \"e\u0301\" 1\nread n1 get \"e\u0301\"":    "e\u0301|1",
		`set k "size=15MB"`:                             "k|size=15MB",
		"set k size=large":                              "k|size=large",
		"set k size=1KB size=15MB":                      "k|size=1KB",
		"set e\u0301 1\n# \"e\u0301\" is not a command": "é|1",
	} {
		f, err := ParseFile("a", strings.NewReader("write n1 "+text))
		if err != nil {
			t.Errorf("%q: %v", text, err)
		} else if got := strings.Join(operands(f.Commands()[0]), "|"); got != want {
			t.Errorf("%q: got %+q, want %+q", text, got, want)
		}
	}
}

func TestAccentsWithAndWithoutQuotes(t *testing.T) {
	for _, text := range []string{
		"write n1 set e\u0301 1\nread n1 get \"e\u0301\"",
		"write n1 set k \"e\u0301\"\nread n1 get e\u0301",
	} {
		_, err := ParseFile("a", strings.NewReader(text))
		if err == nil || !strings.HasPrefix(err.Error(), "a:2:13: the accents") {
			t.Errorf("%+q: got %v", text, err)
		}
	}
}

func TestSizeIsNoValue(t *testing.T) {
	const missing = `the value is missing. If size=15MB is the value, write "size=15MB". To give a size, type: `
	for line, want := range map[string]string{
		"write n1 set k size=15MB":         missing + "write n1 set k x size=15MB",
		"write n1 append k size=15MB wait": missing + "write n1 append k x size=15MB wait",
		"write n1 cas k a size=15MB x2":    missing + "write n1 cas k a x x2 size=15MB",
		"set k size=15MB":                  missing + "write leader set k x size=15MB",
		"write n1 set k size=9GB":          `write "size=9GB"`,
	} {
		if _, err := ParseLine(1, line); err == nil || !strings.HasSuffix(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", line, err, want)
		}
	}
}

func TestRecordedCommandsAreLiteral(t *testing.T) {
	for recorded, typed := range map[string]string{
		"write n1 set x size=15MB wait":        `write n1 set x "size=15MB" wait`,
		"write n1 set x=1 wait":                `write n1 set x=1 "wait"`,
		`write n1 cas "a b" “c” retry wait`:    `write n1 cas "a b" "“c”" "retry" wait`,
		"read n1 get e\u0301":                  "read n1 get \"e\u0301\"",
		"break not (text:'a' or text:e\u0301)": "break not (text:\"'a'\" or text:\"e\u0301\")",
	} {
		c := Recorded(recorded)
		if c == nil || EventText(c) != recorded || Typed(c) != typed {
			t.Fatalf("%q is read as %#v", recorded, c)
		}
		if again, err := ParseLine(1, typed); err != nil || !reflect.DeepEqual(again[0], c) {
			t.Errorf("%q is read as %v, %v", typed, again, err)
		}
	}
}

func TestSavedInAnyWay(t *testing.T) {
	const clean = "# Übung \"für dich\"\ncluster seed=7\n\nwrite n1 set café Zoë wait # ü\nnote a \"ü b\"\n#! Zurück\n#< undo\n#< expect leader\n"
	read := func(text string) (all []string) {
		f, err := ParseFile("a", strings.NewReader(text))
		if err == nil {
			f, err = ParseFile("a", strings.NewReader(f.WithSeed(8)))
		}
		if err != nil {
			t.Fatalf("%q: %v", text, err)
		}
		for _, l := range f.Lines {
			if mark, comment := l.Comment(); l.Commands == nil {
				all = append(all, mark.String(), comment)
			}
			for _, c := range append(l.Commands, l.Back...) {
				all = append(all, c.String())
			}
		}
		return all
	}
	utf16, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(clean)
	all := []string{utf16, norm.NFD.String(clean)}
	for _, pair := range [][2]string{{"\n", "\r\n"}, {"\n", " \u00a0\t\n"}, {" ", "\u00a0"}, {" ", "\u3000"}, {"\nc", "\n\ufeffc"}} {
		all = append(all, strings.ReplaceAll(clean, pair[0], pair[1]))
	}
	for _, text := range all {
		if got, want := read(text), read(clean); !reflect.DeepEqual(got, want) {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func FuzzFile(f *testing.F) {
	for _, seed := range []string{"cluster\u00a0net=1 ms–3ms\r", "write n1 set e\u0301 “a” wait", "\xff\xfes\x00t\x00e\x00p\x00", "#! a\r\n#< expect leader", "step\r\ncluster"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		file, err := ParseFile("a", strings.NewReader(text))
		if err != nil {
			if len(err.Error()) > 2000 || words.CheckLine(1, err.Error()) != nil {
				t.Errorf("not one clear line: %q", err)
			}
			return
		}
		again, err := ParseFile("a", strings.NewReader(file.WithSeed(42)))
		if err != nil || len(file.Commands()) > 0 && again.Cluster.Seed != 42 {
			t.Errorf("with a seed, it is %q: %v", file.WithSeed(42), err)
		}
	})
}
