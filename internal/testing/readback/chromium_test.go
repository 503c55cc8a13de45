package readback

import (
	"bufio"
	"cmp"
	"encoding/json"
	"net/url"
	"os"
	"os/exec"
	"runtime"
	"testing"
	"time"
)

// chromium is a headless browser with one tab. It speaks the DevTools protocol over two pipes, on which each message is JSON and
// ends with a zero byte. A library for this takes longer to compile than all these tests take to run.
type chromium struct {
	to      *os.File
	from    *bufio.Reader
	session string
	calls   int
	events  []devtoolsMessage // since the page was opened
}

type devtoolsMessage struct {
	ID        int             `json:"id,omitempty"`
	SessionID string          `json:"sessionId,omitempty"`
	Method    string          `json:"method,omitempty"`
	Params    json.RawMessage `json:"params,omitempty"`
	Result    json.RawMessage `json:"result,omitempty"`
	Error     json.RawMessage `json:"error,omitempty"`
}

type params map[string]any

// startChromium skips the test if there is no browser, except in CI.
func startChromium(t *testing.T) *chromium {
	var program string
	for _, name := range []string{"chromium", "chromium-browser", "google-chrome"} {
		path, _ := exec.LookPath(name)
		program = cmp.Or(program, path)
	}
	if program == "" && os.Getenv("CI") != "" {
		t.Fatal("chromium is not on PATH")
	} else if program == "" || runtime.GOOS == "windows" { // which cannot pass the pipes
		t.Skip("this test needs chromium on PATH")
	}
	profile, err := os.MkdirTemp(folder, "chromium") // its helpers may still write when the test ends
	noError(t, err)
	browser := exec.Command(program, "--headless", "--remote-debugging-pipe", "--user-data-dir="+profile, "--disable-gpu", "--disable-quic",
		"--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync", "--disable-extensions")
	if os.Geteuid() == 0 {
		browser.Args = append(browser.Args, "--no-sandbox")
	}
	itsIn, to, err := os.Pipe()
	noError(t, err)
	from, itsOut, err := os.Pipe()
	noError(t, err)
	browser.ExtraFiles = []*os.File{itsIn, itsOut}
	noError(t, browser.Start())
	itsIn.Close()
	itsOut.Close()
	noError(t, from.SetReadDeadline(time.Now().Add(3*time.Minute)))
	t.Cleanup(func() {
		to.Close() // this ends the browser
		defer time.AfterFunc(10*time.Second, func() { browser.Process.Kill() }).Stop()
		browser.Wait()
		from.Close()
	})

	c := &chromium{to: to, from: bufio.NewReader(from)}
	var tab struct{ TargetID, SessionID string }
	c.call(t, "Target.createTarget", params{"url": "about:blank"}, &tab)
	c.call(t, "Target.attachToTarget", params{"targetId": tab.TargetID, "flatten": true}, &tab)
	c.session = tab.SessionID
	for _, domain := range []string{"Page", "Runtime", "Log", "Network"} {
		c.call(t, domain+".enable", nil, nil)
	}
	c.call(t, "Emulation.setFocusEmulationEnabled", params{"enabled": true}, nil)
	c.resize(t, 1280)
	return c
}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (c *chromium) read(t *testing.T) (m devtoolsMessage) {
	t.Helper()
	data, err := c.from.ReadBytes(0)
	noError(t, err)
	noError(t, json.Unmarshal(data[:len(data)-1], &m))
	if m.Method == "Page.javascriptDialogOpening" { // the page waits until it is closed
		t.Fatalf("the page opens a dialog: %s", m.Params)
	}
	if m.Method != "" {
		c.events = append(c.events, m)
	}
	return m
}

// call calls a method, and decodes its answer into result, which may be nil.
func (c *chromium) call(t *testing.T, method string, p params, result any) {
	t.Helper()
	c.calls++
	request := devtoolsMessage{ID: c.calls, SessionID: c.session, Method: method}
	if p != nil {
		request.Params, _ = json.Marshal(p)
	}
	data, _ := json.Marshal(request)
	_, err := c.to.Write(append(data, 0))
	noError(t, err)
	m := c.read(t)
	for m.ID != c.calls {
		m = c.read(t)
	}
	if m.Error != nil {
		t.Fatalf("%s: %s", method, m.Error)
	}
	if result != nil {
		noError(t, json.Unmarshal(m.Result, result))
	}
}

// open loads a file. At the end of the test, it checks that the page has had no errors, and has asked for nothing else.
func (c *chromium) open(t *testing.T, path, fragment string) {
	t.Helper()
	c.events = nil
	address := (&url.URL{Scheme: "file", Path: path}).String()
	c.call(t, "Page.navigate", params{"url": address + fragment}, nil)
	for seen := 0; ; seen++ {
		for seen == len(c.events) {
			c.read(t)
		}
		if c.events[seen].Method == "Page.loadEventFired" {
			break
		}
	}
	t.Cleanup(func() {
		c.eval(t, "0", nil) // collects the last events
		for _, e := range c.events {
			var p struct{ Request struct{ URL string } }
			json.Unmarshal(e.Params, &p)
			switch e.Method {
			case "Runtime.exceptionThrown", "Runtime.consoleAPICalled", "Log.entryAdded":
				t.Errorf("the console has %s", e.Params)
			case "Network.requestWillBeSent":
				if p.Request.URL != address {
					t.Errorf("the page asks for %s", p.Request.URL)
				}
			}
		}
	})
}

// eval evaluates JavaScript, after the page has handled all that happened before. It decodes the value into result, which may be nil.
func (c *chromium) eval(t *testing.T, script string, result any) {
	t.Helper()
	var answer struct {
		Result           struct{ Value json.RawMessage }
		ExceptionDetails json.RawMessage
	}
	later := "new Promise((done) => requestAnimationFrame(() => setTimeout(done))).then(async () => (" + script + "))"
	c.call(t, "Runtime.evaluate", params{"expression": later, "awaitPromise": true, "returnByValue": true}, &answer)
	if answer.ExceptionDetails != nil {
		t.Fatalf("%s: %s", script, answer.ExceptionDetails)
	}
	if result != nil {
		noError(t, json.Unmarshal(answer.Result.Value, result))
	}
}

// expect checks that a condition in JavaScript holds.
func (c *chromium) expect(t *testing.T, condition string) {
	t.Helper()
	var holds bool
	if c.eval(t, "Boolean("+condition+")", &holds); !holds {
		t.Errorf("expected %s", condition)
	}
}

// click clicks on the middle of an element with the mouse, so it hits what a user would hit.
func (c *chromium) click(t *testing.T, selector string) {
	t.Helper()
	var at struct{ X, Y, Width, Height float64 }
	c.eval(t, "((e) => (e.scrollIntoView({block: 'center'}), e.getBoundingClientRect().toJSON()))(document.querySelector(`"+selector+"`))", &at)
	for _, kind := range []string{"mousePressed", "mouseReleased"} {
		c.call(t, "Input.dispatchMouseEvent", params{"type": kind, "x": at.X + at.Width/2, "y": at.Y + at.Height/2, "button": "left", "clickCount": 1}, nil)
	}
}

func (c *chromium) press(t *testing.T, keys ...string) {
	t.Helper()
	for _, key := range keys {
		c.call(t, "Input.dispatchKeyEvent", params{"type": "keyDown", "key": key}, nil)
	}
}

func (c *chromium) resize(t *testing.T, width int) {
	t.Helper()
	c.call(t, "Emulation.setDeviceMetricsOverride", params{"width": width, "height": 800, "deviceScaleFactor": 1, "mobile": false}, nil)
}
