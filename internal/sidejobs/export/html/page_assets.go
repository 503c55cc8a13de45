package html

import (
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"fmt"
	"html/template"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/draw"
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

// pageAssets are the same in every page.
type pageAssets struct {
	Style  template.CSS
	Script template.JS
	Policy string // allows Style and Script, and nothing else
}

func loadAssets() (*template.Template, pageAssets, error) {
	style := colors(draw.Light) + "\n@media screen and (prefers-color-scheme:dark){" + colors(draw.Dark) + draw.Dark.Rules() + "}\n" + unindent(pageCSS+treeCSS)
	script := unindent(pageJS)
	a := pageAssets{Style: template.CSS(style), Script: template.JS(script)}
	a.Policy = fmt.Sprintf("default-src 'none'; style-src %s; script-src %s; base-uri 'none'; form-action 'none'; require-trusted-types-for 'script'",
		hash(style), hash(script))
	funcs := template.FuncMap{"number": human.Thousands, "count": human.Count, "list": human.JoinAnd}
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
func colors(theme draw.Theme) string {
	var b strings.Builder
	b.WriteString(":root{")
	for _, c := range [...]struct {
		name string
		role draw.Role
	}{
		{"paper", draw.Paper}, {"ink", draw.Ink}, {"soft", draw.Soft}, {"rule", draw.Rule}, {"band", draw.Band}, {"edge", draw.Edge},
		{"disk", draw.Disk}, {"on-disk", draw.OnDisk}, {"compute", draw.Compute}, {"on-compute", draw.OnCompute}, {"network", draw.Network},
		{"on-wait", draw.OnWait}, {"bad", draw.Bad}, {"good", draw.Good}, {"client", draw.Client}, {"gone", draw.Gone}, {"pick", draw.Pale(1)},
	} {
		fmt.Fprintf(&b, "--%s:%s;", c.name, theme.Hex(c.role))
	}
	b.WriteString("}")
	for term := uint64(1); term <= termColors; term++ {
		fmt.Fprintf(&b, ".%s{--tint:%s;--strong:%s}", termClass(term), theme.Hex(draw.Tint(term)), theme.Hex(draw.Strong(term)))
	}
	return b.String()
}
