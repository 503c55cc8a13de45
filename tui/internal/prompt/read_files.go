package prompt

import (
	"slices"
	"strings"

	"raftscope/internal/debugger"
	"raftscope/internal/draw"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar"
)

const (
	forceWord = "force"
	allWord   = "all"
)

// ReadSave reads FILE [all] [force].
func ReadSave(r *grammar.Reader) debugger.SaveRequest {
	file := r.Peek()
	if file.Text == "" || file.Is(forceWord) || file.Is(allWord) { // nobody wants a file with such a name
		r.Fail(file, "a file name, like run.rsc")
	}
	r.OfferFree(file, words.AnyText)
	s := debugger.SaveRequest{
		File:  takeFile(r),
		All:   r.Word(allWord, "each branch, with its number in the name"),
		Force: r.Word(forceWord, "replace an existing file"),
	}
	if w := r.Peek(); !r.Done() && !r.Completes(w) && !s.All && !s.Force && !file.Quoted {
		r.Fail(w, "all, force or nothing more. "+inQuotes(file, w))
	}
	return s
}

// takeFile reads the name of a file to write. It refuses one that looks like a flag, which people type out of habit.
func takeFile(r *grammar.Reader) string {
	file := r.Peek()
	if strings.HasPrefix(file.Text, "-") {
		r.Fail(file, "a file name. If that is its name, put ./ before it")
	}
	r.Take()
	return expandHome(file.Text)
}

// inQuotes says how to type a file name that has a space between two words.
func inQuotes(first, second words.Word) string {
	return "Put a name with spaces in quotes: " + words.Quote(first.Text+" "+second.Text)
}

// DrawArgs says which picture to write to which file.
type DrawArgs struct {
	File  string // ends in .svg or .png; empty: a name for what it shows
	View  string // one of draw.Views; empty: the current one
	Force bool   // replace an existing file
}

// ReadDrawing reads [FILE] [VIEW] [force].
func ReadDrawing(r *grammar.Reader) (d DrawArgs) {
	file := r.Peek()
	r.OfferFree(file, words.AnyText)
	rest := func() bool {
		for _, v := range Views() {
			if d.View == "" && slices.Contains(draw.Views(), v.Text) && r.Word(v.Text, v.Doc) {
				d.View = v.Text
			}
		}
		d.Force = r.Word(forceWord, "replace an existing file")
		return d.View != "" || d.Force
	}
	switch {
	case rest() || r.Done():
	case !isPicture(file.Text) && isPicture(r.PeekSecond().Text):
		r.Fail(file, "a file that ends in .svg or .png. "+inQuotes(file, r.PeekSecond()))
	case !isPicture(file.Text):
		r.Err = r.Unknown(file, strings.Join(draw.Views(), ", ")+" or a file that ends in .svg or .png", draw.Views())
	default:
		d.File = takeFile(r)
		rest()
	}
	return d
}

func isPicture(file string) bool {
	_, err := draw.IsPNG(file)
	return err == nil
}
