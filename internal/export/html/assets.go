package html

import (
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"fmt"
	"html/template"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/draw/scene"
)

var (
	//go:embed page.html
	pageHTML string
	//go:embed tree.html
	treeHTML string
	//go:embed page.css
	pageCSS string
	//go:embed tree.css
	treeCSS string
	//go:embed page.js
	pageJS string
)

// assets are the same in every page.
type assets struct {
	Style  template.CSS
	Script template.JS
	Policy string // allows Style and Script, and nothing else
}

func loadAssets() (*template.Template, assets, error) {
	style := colors(scene.Light) + "\n@media screen and (prefers-color-scheme:dark){" + colors(scene.Dark) + scene.Dark.Rules() + "}\n" + unindent(pageCSS+treeCSS)
	script := unindent(pageJS)
	a := assets{Style: template.CSS(style), Script: template.JS(script)}
	a.Policy = fmt.Sprintf("default-src 'none'; style-src %s; script-src %s; base-uri 'none'; form-action 'none'; require-trusted-types-for 'script'",
		hash(style), hash(script))
	funcs := template.FuncMap{"number": human.Thousands, "count": count, "list": human.JoinAnd}
	t, err := template.New("page.html").Funcs(funcs).Parse(unindent(pageHTML + treeHTML))
	return t, a, err
}

// unindent removes the indentation, which every row of a tree would repeat. It also removes carriage returns: a browser drops them
// before it checks a hash.
func unindent(text string) string {
	var b strings.Builder
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(line); line != "" {
			b.WriteString(line + "\n")
		}
	}
	return b.String()
}

func hash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}

// termColors is after how many terms the colors repeat.
const termColors = 8

// termClass returns the class that sets --tint and --strong to the colors of a term.
func termClass(term uint64) string {
	if term == 0 {
		return "" // it is not known
	}
	return fmt.Sprint("term", (term-1)%termColors+1)
}

// colors returns the colors of the pictures as variables for the style sheets.
func colors(theme scene.Theme) string {
	var b strings.Builder
	b.WriteString(":root{")
	for _, c := range [...]struct {
		name string
		role scene.Role
	}{
		{"paper", scene.Paper}, {"ink", scene.Ink}, {"soft", scene.Soft}, {"rule", scene.Rule}, {"band", scene.Band}, {"edge", scene.Edge},
		{"disk", scene.Disk}, {"on-disk", scene.OnDisk}, {"compute", scene.Compute}, {"on-compute", scene.OnCompute}, {"network", scene.Network},
		{"on-wait", scene.OnWait}, {"bad", scene.Bad}, {"good", scene.Good}, {"client", scene.Client}, {"gone", scene.Gone}, {"pick", scene.Pale(1)},
	} {
		fmt.Fprintf(&b, "--%s:%s;", c.name, theme.Hex(c.role))
	}
	b.WriteString("}")
	for term := uint64(1); term <= termColors; term++ {
		fmt.Fprintf(&b, ".%s{--tint:%s;--strong:%s}", termClass(term), theme.Hex(scene.Tint(term)), theme.Hex(scene.Strong(term)))
	}
	return b.String()
}
