package quantity

import (
	"testing"
	"time"
)

func TestParseSize(t *testing.T) {
	for text, want := range map[string]Size{
		"15MB": 15e6, "15mb": 15e6, "15M": 15e6, "1.5GiB": 3 << 29, "1Gi": 1 << 30, "512kib": 512 << 10, "40kB": 40e3, "40k": 40e3, ".5TB": 5e11,
		"512": 512, "512B": 512, "512b": 512, "2Mbytes": 2e6, "8Mbit": 1e6,
		"15Mb": 0, "15MB/s": 0, "MB": 0, "-1MB": 0, "1e6": 0, "1,5GB": 0, "": 0, "999999999999999999TB": 0,
	} {
		if got, ok := ParseSize(text); ok != (want != 0) || ok && got != want {
			t.Errorf("%q is %d, %v, want %d", text, got, ok, want)
		}
	}
}

func TestParseRate(t *testing.T) {
	for text, want := range map[string]Rate{
		"100Mbit": 100e6, "100mbit/s": 100e6, "100Mbps": 100e6, "100mbps": 100e6, "2.5Gbps": 25e8, "1GBit": 1e9, "9600bps": 9600,
		"200MB/s": 1600e6, "200MBps": 1600e6, "200MB": 1600e6, "1MiB/s": 8 << 20, "1mib/s": 8 << 20, "1Mbyte/sec": 8e6,
		"100": 0, "100M": 0, "100mb": 0, "100Mb": 0, "100mb/s": 0, "100Mb/s": 0, "100MBPS": 0, "100M/s": 0, "fast": 0,
	} {
		if got, ok := ParseRate(text); ok != (want != 0) || ok && got != want {
			t.Errorf("%q is %d, %v, want %d", text, got, ok, want)
		}
	}
}

func TestTexts(t *testing.T) {
	for _, pair := range [][2]string{
		{Size(15e6).String(), "15MB"}, {Size(3 << 29).String(), "1.5GiB"}, {Size(1234).String(), "1234B"}, {Rate(25e8).String(), "2.5Gbit"},
		{Rate(1600e6).InBytes(), "200MB/s"}, {Size(3 << 29).Rounded(), "1.6 GB"}, {Size(999_999).Rounded(), "1 MB"}, {Size(96e7).Rounded(), "960 MB"},
	} {
		if pair[0] != pair[1] {
			t.Errorf("got %s, want %s", pair[0], pair[1])
		}
	}
}

func TestTime(t *testing.T) {
	link := Rate(100e6)
	if got := link.Time(10e9); got != 800*time.Second || link.In(got) != 10e9 || link.Retime(got, 1e9) != 80*time.Second {
		t.Errorf("10 GB take %s", got)
	}
	if slow, free := Rate(1).Time(1e15), Rate(0).Time(1e15); slow != longest || free != 0 {
		t.Errorf("got %s and %s", slow, free)
	}
}

// A recorded command must mean what the typed one did.
func FuzzRoundTrip(f *testing.F) {
	for _, seed := range []string{"15MB", "1.5GiB", "100Mbps", "0.001KiB", "1234567891234567B", "1.000001TiB/s"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if s, ok := ParseSize(text); ok {
			if again, _ := ParseSize(s.String()); again != s {
				t.Errorf("%q is %d, but %s is %d", text, s, s, again)
			}
		}
		if r, ok := ParseRate(text); ok {
			inBits, _ := ParseRate(r.String())
			if inBytes, _ := ParseRate(r.InBytes()); inBits != r || inBytes != r {
				t.Errorf("%q is %d, but then %d and %d", text, r, inBits, inBytes)
			}
		}
	})
}
