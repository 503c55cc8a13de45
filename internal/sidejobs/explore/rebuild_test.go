package explore

import (
	"path/filepath"
	"testing"
	"testing/synctest"
)

func TestAnotherBuildStartsAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		opt := seeds(t, 1, 1)
		opt.Dir = filepath.Join(opt.Dir, "out")
		openAs := func(version string) (*Search, error) {
			return open(opt, searchIdentity{Spec: opt.Spec, Versions: map[string]string{"raftscope": version}}, model())
		}
		for _, c := range []struct {
			version, aside string
			kept           int // seeds
		}{{"v1.0.0 build a", "", 0}, {"v1.0.0 build a", "", 1}, {"v1.0.0 build b", opt.Dir + "-old1", 0}, {"v1.0.0", opt.Dir + "-old2", 0}} {
			s, err := openAs(c.version)
			if err != nil {
				t.Fatal(err)
			}
			if got := s.Summary().Seeds; s.SetAside != c.aside || got != c.kept {
				t.Errorf("%s: has %d seeds, and has set aside %q", c.version, got, s.SetAside)
			}
			if err := s.Run(t.Context()); err != nil {
				t.Error(err)
			}
			s.Close()
		}
		if old, err := readState(opt.Dir + "-old1"); old == nil || old.Parts[0].Seeds != 1 || old.readTexts(opt.Dir+"-old1") != nil {
			t.Errorf("the first results are lost: %v", err)
		}
		_, err := openAs("v1.1.0")
		wantError(t, err, "has a search with raftscope v1.0.0, not v1.1.0")
	})
}
