package readback

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func TestHTML(t *testing.T) {
	c := startChromium(t)
	for _, name := range []string{"truncation", "servers"} { // the first fits on a page, the second does not
		t.Run(name, func(t *testing.T) {
			c.open(t, exportPage(t, recording(name)), "")
			checkTrees(t, c, timeline(t, recording(name)).View())
		})
	}
	t.Run("use", func(t *testing.T) { usePage(t, c) })
	t.Run("back", func(t *testing.T) { goBack(t, c) })
	t.Run("results", func(t *testing.T) { closeResults(t, c) })
	t.Run("narrow", func(t *testing.T) { readNarrowPictures(t, c) })
	t.Run("no script", func(t *testing.T) { usePageWithoutScript(t, c) })
	t.Run("hostile", func(t *testing.T) { openHostilePage(t, c) })
	t.Run("policy", func(t *testing.T) { openTamperedPage(t, c) })
}

func exportPage(t *testing.T, recording string) string {
	path := filepath.Join(t.TempDir(), "run.html")
	raftscope(t, "export", recording, "--to", "html", "-o", path)
	return path
}

// pageRow is a row of a tree, as the browser has it.
type pageRow struct {
	Name, Parent, Node, Took string
	States                   []string
	Tick                     string   // the second one of the axis
	Ticks                    float64  // how many there are
	Folded                   []string // all ticks of a folded axis
	End                      float64  // of the last piece of its bar, in percent
}

const readRows = `Array.from(document.querySelectorAll(".step:not([data-wait])"), (step) => {
	const name = (step) => step?.querySelector(".ref").textContent, ticks = step.closest(".rows").querySelector(".axis div").children;
	const last = step.querySelector("svg > rect:last-of-type"), percent = (length) => length?.baseVal.valueInSpecifiedUnits;
	return {
		name: name(step), parent: name(step.parentElement.closest(".fold")?.previousElementSibling),
		node: step.querySelector("b").textContent, took: step.querySelector(".took").textContent,
		states: Array.from(step.querySelectorAll("ol .term"), (e) => e.textContent),
		folded: step.closest(".rows").querySelector(".pause") && Array.from(ticks, (e) => e.textContent),
		tick: ticks[1]?.textContent, ticks: ticks.length, end: percent(last?.x) + percent(last?.width),
	};
})`

// checkTrees compares the counts, times and links of all trees with the run.
func checkTrees(t *testing.T, c *chromium, v replay.View) {
	var rows []pageRow
	c.eval(t, readRows, &rows)
	machines := make(map[string]replay.MachineView)
	for _, m := range v.Machines() {
		machines[m.Name()] = v.Of(m)
	}
	roots, all := make(map[string]int), make(map[string]bool)
	for _, r := range rows {
		m, ok := machines[r.Name]
		if !ok {
			t.Fatalf("the run has no %q", r.Name)
		}
		checkRow(t, r, v, m)
		if all[r.Name] = true; r.Parent == "" {
			roots[m.Kind().Name()]++
		} else if !mayBeBelow(m, machines[r.Parent]) {
			t.Errorf("%s is below %s, which did not cause it", r.Name, r.Parent)
		}
	}
	checkWaits(t, c, v, machines)
	var about string
	c.eval(t, `document.getElementById("about").textContent.replaceAll(",", "")`, &about)
	if !strings.Contains(about, fmt.Sprintf("have %d steps", len(all))) {
		t.Errorf("the trees have %d machines, but the page says: %s", len(all), about)
	}
	for _, kind := range []*sm.Kind{catalog.Exec, catalog.Election, catalog.Truncate} {
		if missing := len(v.ByKind(kind)) - roots[kind.Name()]; missing != 0 && !strings.Contains(about, fmt.Sprintf("leaves out %d of", missing)) {
			t.Errorf("%d trees of the kind %s are missing, but the page says: %s", missing, kind.Name(), about)
		}
	}
}

const readWaits = `Array.from(document.querySelectorAll(".step[data-wait]"), (step) => ({
	name: step.querySelector(".ref")?.textContent ?? "", took: step.querySelector(".took").textContent,
	parent: step.parentElement.closest(".fold").previousElementSibling.querySelector(".ref").textContent,
}))`

// checkWaits checks that each wait is a part of its write's time, and that what blocked it had begun by the write's end.
func checkWaits(t *testing.T, c *chromium, v replay.View, machines map[string]replay.MachineView) {
	var waits []pageRow
	c.eval(t, readWaits, &waits)
	for _, w := range waits {
		write := machines[w.Parent]
		_, took := v.Motion(write)
		if got := shownTime(t, w.Took); got <= 0 || got > 1.01*float64(took) {
			t.Errorf("%s waited %s of its %v", w.Parent, w.Took, time.Duration(took))
		}
		if blocker, ok := machines[w.Name]; w.Name != "" && (!ok || blocker.Born() > write.Born()+took) {
			t.Errorf("%s waited for %s, which did not exist then", w.Parent, w.Name)
		}
	}
}

func checkRow(t *testing.T, r pageRow, v replay.View, m replay.MachineView) {
	var states []string
	for _, move := range m.Moves() {
		states = append(states, strings.ToLower(m.Kind().StateName(move.State)))
	}
	if r.Node != m.Node() || !slices.Equal(r.States, states) {
		t.Errorf("%s is on %s with the states %v, want %s and %v", r.Name, r.Node, r.States, m.Node(), states)
	}
	_, took := v.Motion(m)
	if got := shownTime(t, r.Took); math.Abs(got-float64(took)) > float64(took)/100+100 { // it has three digits
		t.Errorf("%s took %s, want %v", r.Name, r.Took, time.Duration(took))
	}
	if r.Parent == "" && m.Kind().Model() == catalog.Exec && m.StateName() == catalog.Done {
		if r.Folded != nil {
			checkFoldedEnd(t, r, float64(took))
		} else if want := 100 * float64(took) / (shownTime(t, r.Tick) * r.Ticks); math.Abs(r.End-want) > 1 {
			t.Errorf("the bar of %s ends at %.1f%% of the axis, want %.1f%%", r.Name, r.End, want)
		}
	}
}

// checkFoldedEnd checks that the bar of a root reaches the sections that begin before its end, and no others.
func checkFoldedEnd(t *testing.T, r pageRow, took float64) {
	for i, tick := range r.Folded {
		if tick == "…" || strings.HasPrefix(tick, "+") { // they do not count from the start
			continue
		}
		start := shownTime(t, tick)
		beyond := r.End - 100*float64(i)/r.Ticks
		isShort := took > 1.01*start && beyond < -1
		isLong := took < 0.99*start && beyond > 1
		if isShort || isLong {
			t.Errorf("the bar of %s took %s, and ends at %.1f%% of %q", r.Name, r.Took, r.End, r.Folded)
		}
	}
}

// shownTime returns a text like "8.26 ms" in ns.
func shownTime(t *testing.T, text string) float64 {
	if text == "" {
		return 0
	}
	d, err := time.ParseDuration(strings.Join(strings.Fields(strings.TrimSuffix(text, "…")), ""))
	noError(t, err)
	return float64(d)
}

// inSight is a condition: the element with an id is unfolded, and in the window.
func inSight(id string) string {
	return `((e, top = e.getBoundingClientRect().top) => e.checkVisibility() && top >= 0 && top < innerHeight)(document.getElementById("` + id + `"))`
}

func pageID(m *replay.Machine) string { return strings.Replace(m.Name(), "#", "-", 1) }

// truncationPage returns the page of a run with lost writes, its first write, the entry of that write, and its truncation.
func truncationPage(t *testing.T) (path string, write, entry, truncation *replay.Machine) {
	v := timeline(t, recording("truncation")).View()
	write = v.ByKind(catalog.Exec)[0]
	return exportPage(t, recording("truncation")), write, v.Outcome(write).Entry, v.ByKind(catalog.Truncate)[0]
}

func usePage(t *testing.T, c *chromium) {
	path, write, entry, truncation := truncationPage(t)
	visible := `document.getElementById("` + pageID(entry) + `").checkVisibility()`
	search := func(text string) {
		c.press(t, "/")
		c.call(t, "Input.insertText", params{"text": text}, nil)
	}

	c.open(t, path, "#"+pageID(entry))
	c.expect(t, inSight(pageID(entry)))
	c.expect(t, `document.querySelector(".here").innerText.includes("The entry is on this node's disk")`) // from the glossary

	c.click(t, "#"+pageID(write)+" .fold > summary")
	c.expect(t, "!"+visible)
	c.press(t, "ArrowRight")
	c.expect(t, visible)
	c.press(t, "ArrowDown", "ArrowLeft")
	c.expect(t, "!"+visible+` && document.activeElement.textContent.includes("proposal")`)

	search(truncation.Name())
	c.press(t, "Enter")
	c.expect(t, inSight(pageID(truncation))+` && location.hash === "#`+pageID(truncation)+`"`)
	search("N3 PROPOSED lost while committing")
	c.expect(t, `document.querySelectorAll("#results button").length === 3`) // by their node, a state and the error
	c.click(t, "#results button")
	c.expect(t, `document.querySelector(".here").innerText.includes("is lost") && !document.getElementById("results").checkVisibility()`)
	for query, want := range map[string]string{"set a 1": "every", "set a 11": "none", "entry 47": "none", "trunc": "some"} { // whole words, in order
		search(query)
		c.expect(t, `((all) => ({every: all.length > 0 && all.every((e) => e.textContent.includes("set a 1")), none: all.length === 0, some: all.length > 0}))`+
			`(Array.from(document.querySelectorAll("#results button"))).`+want)
		c.press(t, "Escape")
	}
	c.click(t, "#first a")
	c.expect(t, `document.querySelector(".here").matches(".tree[open]")`)

	c.eval(t, `location.hash = "exec-99999"`, nil)
	c.expect(t, `document.getElementById("results").innerText.includes("does not contain")`)

	c.eval(t, `document.querySelectorAll("details").forEach((e) => e.open = true)`, nil)
	c.resize(t, 360)
	c.expect(t, `document.documentElement.scrollWidth <= innerWidth`)
	c.resize(t, 1280)

	for _, look := range [][3]string{{"screen", "dark", "rgb(18, 22, 28)"}, {"print", "dark", "rgb(255, 255, 255)"}, {"screen", "light", "rgb(255, 255, 255)"}} {
		c.call(t, "Emulation.setEmulatedMedia", params{"media": look[0], "features": []params{{"name": "prefers-color-scheme", "value": look[1]}}}, nil)
		c.expect(t, `[getComputedStyle(document.body).backgroundColor, getComputedStyle(document.querySelector(".picture rect")).fill].every((c) => c === `+strconv.Quote(look[2])+`)`)
	}
}

// goBack follows links that unfold a tree above the reader, and returns.
func goBack(t *testing.T, c *chromium) {
	path, write, entry, truncation := truncationPage(t)
	link := "#" + pageID(truncation) + " .step p > a.ref"
	back := `await new Promise((done) => { addEventListener("hashchange", done, {once: true}); history.back(); })`
	top := "document.querySelector(`" + link + "`).getBoundingClientRect().top"
	remember := `window.before = ` + top
	isBack := `Math.abs(` + top + ` - window.before) < 2`

	c.open(t, path, "#"+pageID(truncation))
	c.eval(t, `document.querySelector("#`+pageID(truncation)+` .step").open = true`, nil)
	c.eval(t, "document.querySelector(`"+link+"`).href = '#"+pageID(write)+"'", nil)
	c.eval(t, "document.querySelector(`"+link+"`).scrollIntoView({block: 'center'})", nil)
	c.eval(t, remember, nil)
	c.click(t, link)
	c.expect(t, inSight(pageID(write)))
	c.eval(t, back, nil)
	c.expect(t, isBack+" && document.activeElement.matches(`"+link+"`)")

	c.eval(t, `(document.getElementById("`+pageID(write)+`").open = false, scrollBy(0, 100))`, nil)
	c.eval(t, remember, nil)
	c.press(t, "/")
	c.call(t, "Input.insertText", params{"text": entry.Name()}, nil)
	c.press(t, "Enter")
	c.expect(t, inSight(pageID(entry)))
	c.eval(t, back, nil)
	c.expect(t, isBack)
}

// closeResults checks that the results of a search never stay in the reader's way.
func closeResults(t *testing.T, c *chromium) {
	path, write, _, _ := truncationPage(t)
	const areOpen = `document.getElementById("results").checkVisibility()`
	summary := `document.querySelector("#` + pageID(write) + ` > summary")`

	c.open(t, path, "#exec-99999") // the results open, but do not have the focus
	c.expect(t, areOpen)
	c.press(t, "Escape")
	c.expect(t, "!"+areOpen)

	c.press(t, "/")
	c.call(t, "Input.insertText", params{"text": "set"}, nil)
	c.expect(t, areOpen)
	c.eval(t, summary+".focus()", nil)
	c.expect(t, "!"+areOpen)

	c.press(t, "/", "ArrowDown")
	c.expect(t, areOpen+` && document.activeElement.matches("#results button")`)
	c.press(t, "Escape")
	c.expect(t, "!"+areOpen+" && document.activeElement === "+summary)
}

// readNarrowPictures checks that pictures scroll instead of shrinking, and only in a narrow window.
func readNarrowPictures(t *testing.T, c *chromium) {
	const pictures = `Array.from(document.querySelectorAll(".picture"))`
	c.open(t, exportPage(t, recording("truncation")), "")
	c.eval(t, `document.querySelectorAll("details").forEach((e) => e.open = true)`, nil)
	c.expect(t, pictures+`.length > 2 && `+pictures+`.every((e) => e.scrollWidth <= e.clientWidth)`)

	c.resize(t, 700)
	defer c.resize(t, 1280)
	c.expect(t, pictures+`.every((e) => e.scrollWidth >= 0.9 * e.firstElementChild.viewBox.baseVal.width)`)
	c.expect(t, `document.documentElement.scrollWidth <= innerWidth`)
}

// usePageWithoutScript is like the preview of a mail.
func usePageWithoutScript(t *testing.T, c *chromium) {
	path, write, entry, _ := truncationPage(t)
	c.call(t, "Emulation.setScriptExecutionDisabled", params{"value": true}, nil)
	c.open(t, path, "")
	c.call(t, "Emulation.setScriptExecutionDisabled", params{"value": false}, nil) // for the test; the page's script is past
	visible := `document.getElementById("` + pageID(entry) + `").checkVisibility()`
	c.expect(t, `document.body.innerText.includes('set a 1, set b 2 and set c 3 failed with "leadership lost" and were lost')`)
	c.expect(t, `!document.getElementById("query").checkVisibility() && !`+visible)
	c.click(t, "#"+pageID(write)+" > summary")
	c.expect(t, visible)
	c.click(t, "#"+pageID(write)+" .fold > summary")
	c.expect(t, "!"+visible)
}

// attack tries to get out of text, attributes, SVG, scripts and styles. It is short, because the page cuts long names.
const attack = `"'></text></title></desc></svg><img src=x onerror=alert(1)><a href=//x.test>`

// hostileRecording returns a copy of a recording with an attack in every text.
func hostileRecording(t *testing.T, run *replay.Timeline) string {
	const more = attack + "</script></style><script>alert(2)</script>{{.}} javascript:alert(3) \x1b[31m\u202e"
	path := filepath.Join(t.TempDir(), `<img src=x onerror=alert(4)>$(x).rsc`)
	file, err := recorder.Create(path, recorder.FileOptions{Header: recorder.Header{Versions: map[string]string{attack: attack, "github.com/hashicorp/raft": attack}}})
	noError(t, err)
	var kinds []sm.KindSpec
	renamed := catalog.Append.Name()
	for _, k := range run.Kinds() {
		spec := sm.KindSpec{Name: k.Name(), Doc: more, States: slices.Clone(k.States())}
		for i := range spec.States {
			if spec.States[i].Doc = more; k.Name() == renamed {
				spec.Name, spec.States[i].Name, spec.States[i].Next = attack, attack+strconv.Itoa(i), nil
			}
		}
		kinds = append(kinds, spec)
	}
	noError(t, file.WriteKinds(kinds))
	nodes := strings.NewReplacer("n3", attack)
	for i := range run.Events() {
		e := run.Event(i)
		e.Node, e.Key = nodes.Replace(e.Node), nodes.Replace(e.Key)
		if e.Text != "" && e.Text != "ok" {
			e.Text = more + e.Text
		}
		if e.Kind == renamed {
			e.Kind = attack
		}
		if e.Key == catalog.AttrBytes {
			e.Key = attack
		}
		noError(t, file.Take([]sm.Event{e}))
	}
	noError(t, file.Close())
	return path
}

func openHostilePage(t *testing.T, c *chromium) {
	path := exportPage(t, hostileRecording(t, timeline(t, recording("truncation"))))
	c.open(t, path, "#"+attack)
	c.eval(t, `document.querySelectorAll("details").forEach((e) => e.open = true)`, nil)
	c.press(t, "/")
	c.call(t, "Input.insertText", params{"text": "<img src=x"}, nil)
	for _, place := range []string{".name", ".overview", ".periods", ".findings", ".what", ".step dt", ".step ol", ".step .doc", ".kind b", ".printed", ".picture", "#about", "#results"} {
		c.expect(t, `Array.from(document.querySelectorAll("`+place+`")).some((e) => e.textContent.includes("<img src=x"))`)
	}

	// The policy would stop much of an attack. So look at the document, which must not even contain one.
	var wrong []string
	c.eval(t, `Array.from(document.querySelectorAll("*")).flatMap((e) => [
		...(/^(img|iframe|object|embed|link|form|base|image|use|foreignObject)$/.test(e.localName) ? [e.localName] : []),
		...Array.from(e.attributes).filter(({name, value}) => /^(on|src|style|xlink)/.test(name) ||
			name === "href" && !/^#[\w-]+$/.test(value) || (name === "id" || name === "class") && /[^\w -]/.test(value)).map((a) => a.name + "=" + a.value),
	])`, &wrong)
	if len(wrong) > 0 {
		t.Errorf("the page has %q", wrong)
	}
	c.expect(t, `document.querySelectorAll("script, style").length === 2 && !/[\x1b\u202e]/.test(document.documentElement.outerHTML)`)
	c.expect(t, `document.querySelector(".commands code").textContent.endsWith(" '<img src=x onerror=alert(4)>$(x).rsc'")`)
}

// openTamperedPage checks that the policy would stop an attack that got into the page.
func openTamperedPage(t *testing.T, c *chromium) {
	path := exportPage(t, recording("truncation"))
	page, err := os.ReadFile(path)
	noError(t, err)
	tampered := strings.Replace(string(page), "<main>", `<main><script>window.attacked = 1</script><style>main {display: none}</style>`, 1)
	noError(t, os.WriteFile(path, []byte(tampered), 0o600))
	c.open(t, path, "")
	c.expect(t, `!window.attacked && document.querySelector("main").checkVisibility() && await fetch("data:,").then(() => false, () => true)`)
	c.eval(t, "0", nil)
	c.events = nil // the browser has reported each violation
}

// mayBeBelow reports whether a machine has a cause, has removed an entry, or is a message whose snapshot covers what its sender has.
func mayBeBelow(m, parent replay.MachineView) bool {
	if slices.ContainsFunc(m.AllCauses(nil), func(l replay.Link) bool { return l.Machine == parent.Machine }) {
		return true
	}
	removes := func(l replay.Link) bool { return l.Role == catalog.Removes && l.Machine == m.Machine }
	if slices.ContainsFunc(parent.Causes(), removes) {
		return true
	}
	_, index, _ := parent.Position()
	index = max(index, parent.Number(catalog.AttrLastIndex))
	return m.Kind().Model() == catalog.InstallRPC && m.Node() == parent.Node() && index > 0 && index <= m.Number(catalog.AttrLastIndex)
}
