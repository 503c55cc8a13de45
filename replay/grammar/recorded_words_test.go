package grammar

import "testing"

func TestOnlyRecordedCommandsHaveRemovedWords(t *testing.T) {
	for text, want := range map[string]string{
		"run until entry n3:2/3 durable":                     "run until entry n3:2/3 stored",
		"run until count entry n1 durable >= 6":              "run until count entry n1 stored >= 6",
		"break move:durable>committed":                       "break move:stored>committed",
		`break text:"é durable" state:durable`:               `break text:"é durable" state:stored`,
		"expect order entry@n1 durable < entry@n2 durable":   "expect order entry@n1 stored < entry@n2 stored",
		"cluster compat=on snapshot-read=off TrailingLogs=2": "cluster TrailingLogs=2 compat=on snapshot-read=off",
	} {
		if got := Recorded(text); got == nil || got.String() != want {
			t.Errorf("%s: got %v, want %s", text, got, want)
		}
		if _, err := ParseLine(1, text); err == nil {
			t.Errorf("a user can type %s", text)
		}
	}
	if got := Recorded("break kind:append state:durable"); got != nil {
		t.Errorf("a state that no append has gives %s", got)
	}
}

func TestPowerOffTakesAConditionLikePowerCut(t *testing.T) {
	for _, verb := range []string{"power off", "power cut"} {
		all, err := ParseLine(1, verb+" n1 until=leader n2")
		if err != nil || len(all) != 1 || all[0].String() != "crash n1 power until=leader n2" {
			t.Errorf("%s: got %v, %v", verb, all, err)
		}
	}
}
