package grammar

import (
	"reflect"
	"testing"
)

func TestLenient(t *testing.T) {
	for text, want := range map[string]string{
		"cluster nodes=5 zones=2 MaxAppendEntries=4":     "cluster nodes=5 MaxAppendEntries=4",
		"cluster log-store=tape seed=3":                  "cluster seed=3",
		"cluster nodes=2 voters=3":                       "",
		"delay disk n1 jitter=1ms by=5ms skew=2 count=3": "delay disk n1 by=5ms count=3",
		"crash n1 signal=9":                              "crash n1",
		"cut n1 | n2 for=1s":                             "cut n1 | n2",
		"delay disk n1 by=soon":                          "",
		"teleport n1":                                    "",
	} {
		got := ""
		if c := Lenient(text); c != nil {
			got = c.String()
		}
		if got != want {
			t.Errorf("%q reads as %q, want %q", text, got, want)
		}
	}
	for text, want := range map[string]Command{"write n2 set p...[16 bytes]": Write{Node: "n2"}, "read leader [5 bytes]": Read{Node: LeaderNode}} {
		if got := Lenient(text); !reflect.DeepEqual(got, want) {
			t.Errorf("%q reads as %#v", text, got)
		}
	}
}
