//go:build unix

package tuitest

import (
	"encoding/base64"
	"fmt"
	"strings"

	uv "github.com/charmbracelet/ultraviolet"
	"github.com/charmbracelet/x/ansi"
)

// addHandlers adds the sequences that the library does not know, and notes what
// it does not tell. A handler that returns false leaves the sequence to the
// library.
func (e *Emulator) addHandlers() {
	csi, l := e.vt.RegisterCsiHandler, &e.left
	csi('m', func(p ansi.Params) bool {
		uv.ReadStyle(p, &l.pen)
		return false
	})
	csi('r', func(p ansi.Params) bool {
		top, _, _ := p.Param(0, 1)
		bottom, _, _ := p.Param(1, e.vt.Height())
		// A program that was not yet told of another size means all rows.
		l.region = top > 1 || !l.heights[bottom]
		return top >= e.vt.Height() // it also means rows that are gone, which the library refuses
	})
	csi(ansi.Command(0, ' ', 'q'), func(p ansi.Params) bool {
		l.cursor, _, _ = p.Param(0, 0)
		return false
	})
	csi(ansi.Command('>', 0, 'm'), func(p ansi.Params) bool {
		l.otherKeys, _, _ = p.Param(1, 0)
		return true
	})
	csi(ansi.Command('>', 0, 'u'), func(p ansi.Params) bool {
		if flags, _, _ := p.Param(0, 0); e.features.Kitty {
			*e.keyboards() = append(*e.keyboards(), flags)
		}
		return true
	})
	csi(ansi.Command('<', 0, 'u'), func(p ansi.Params) bool {
		n, _, _ := p.Param(0, 1)
		k := e.keyboards()
		*k = (*k)[:max(len(*k)-n, 0)]
		return true
	})
	csi(ansi.Command('?', 0, 'u'), func(ansi.Params) bool {
		if e.features.Kitty {
			fmt.Fprintf(e.vt.InputPipe(), "\x1b[?%du", e.keyboard())
		}
		return true
	})
	e.vt.RegisterOscHandler(52, func(data []byte) bool {
		text := string(data)
		clip, err := base64.StdEncoding.DecodeString(text[strings.LastIndex(text, ";")+1:])
		text = string(clip)
		e.clip = &text
		return err == nil
	})
	e.vt.RegisterEscHandler('\\', func() bool { return true }) // ends a string
}

// keyboards returns the stack of kitty keyboard flags of the screen that is seen.
func (e *Emulator) keyboards() *[]int {
	if e.vt.IsAltScreen() {
		return &e.left.keyboards[1]
	}
	return &e.left.keyboards[0]
}

// keyboard returns the flags that count.
func (e *Emulator) keyboard() int {
	if k := *e.keyboards(); len(k) > 0 {
		return k[len(k)-1]
	}
	return 0
}
