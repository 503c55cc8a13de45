//go:build linux && slow

package products

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

var (
	raftscope = flag.String("products", "", "run real servers, and check this raftscope `program` against them")
	keep      = flag.String("keep", "", "keep the files and the truth of each incident in this `directory`")
)

const howToInstall = "Run `micromamba create -p DIR -c conda-forge nomad vault` and add DIR/bin to PATH. " +
	"Give consul a DIR of its own. Or download them from https://developer.hashicorp.com, and rqlited from https://rqlite.io."

func TestIncidents(t *testing.T) {
	for _, p := range prepare(t) {
		for _, incident := range incidents {
			if incident.needsSeal && p.unseal == nil {
				continue
			}
			name := p.name + "-" + incident.name
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				c := newCluster(t, p, directoryFor(t, name), 3)
				c.bootstrap()
				incident.cause(c)
				c.collect()

				compare(t, open(t, c.dir), &c.truth, p, incident.harmless)
			})
		}
	}
}

// prepare sets up the network, and returns the products to test.
func prepare(t *testing.T) []product {
	if *raftscope == "" {
		t.Skip("it runs with .ci/long products")
	}
	installed := installedProducts(t)
	if err := useLoopback(); err != nil {
		t.Fatal(err)
	}
	return installed
}

func installedProducts(t *testing.T) []product {
	var installed []product
	for _, p := range products {
		if _, err := exec.LookPath(p.program); err != nil {
			t.Logf("Skipping %s, which is not on PATH. %s", p.program, howToInstall)
			continue
		}
		installed = append(installed, p)
	}
	if len(installed) == 0 {
		t.Fatal("No product is on PATH. " + howToInstall)
	}
	return installed
}

// directoryFor returns an empty directory. Its path is absolute, because Nomad accepts no other.
func directoryFor(t *testing.T, name string) string {
	parent := *keep
	if parent == "" {
		parent = t.TempDir()
	}
	if !filepath.IsAbs(parent) {
		t.Fatalf("-keep: got %q, expected an absolute path", parent)
	}
	if err := os.MkdirAll(parent, 0o755); err != nil {
		t.Fatal(err)
	}

	dir := filepath.Join(parent, name)
	if err := os.Mkdir(dir, 0o755); err != nil {
		t.Fatalf("%v. Remove it, or give -keep another directory.", err)
	}
	return dir
}
