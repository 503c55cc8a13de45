package words

import "strings"

// Choice is a possible word, with an explanation for completions.
type Choice struct{ Text, Doc string }

// Choices returns choices that all have the same doc.
func Choices(doc string, all []string) []Choice {
	out := make([]Choice, len(all))
	for i, text := range all {
		out[i] = Choice{text, doc}
	}
	return out
}

// Name is a kind of name that depends on the run.
type Name uint8

// The kinds of names.
const (
	Machine   Name = 1 + iota
	Held           // a held machine
	Operation      // a machine with an operation that a fault applies to
	Key
	Attribute
	Breakpoint
	Rule
)

// Offer is a possible completion.
type Offer struct {
	Column int // its first column, in runes from 1
	Choice     // Text is empty if Name is set
	Name   Name
	Of     string // Operation: the verb of the fault; Attribute: the machine, if it is known

	// Clash means that this word may conflict with an earlier one. To find out, parse the line.
	Clash bool
}

// Offers has everything that the parser accepts at the end of a line.
type Offers struct {
	All  []Offer
	Free bool // any text, number or time is also valid
	End  bool // the line is also complete without this word
}

// mark is appended to the word that is completed. Lines cannot contain it, so this word never
// equals a known word. The parser therefore tries all known words, and each one is recorded.
const mark = "\x00"

// Completing returns a scanner for an unfinished line. Its cursors record in offers what they
// expect at the end.
func Completing(line int, text string, offers *Offers) (*Scanner, error) {
	s, err := NewScanner(line, text)
	if err != nil {
		return nil, err
	}
	s.rest += mark
	s.offers = offers
	return s, nil
}

// Completes reports whether w is the word that is completed.
func (c *Cursor) Completes(w Word) bool {
	return c.offers != nil && !w.Quoted && strings.HasSuffix(w.Text, mark)
}

// Typed returns the word as the user typed it.
func (w Word) Typed() string { return strings.TrimSuffix(w.Text, mark) }

// Offer records words that are valid instead of w.
func (c *Cursor) Offer(w Word, all ...Choice) {
	if c.Completes(w) {
		for _, choice := range all {
			c.offers.All = append(c.offers.All, Offer{Column: w.Column, Choice: choice})
		}
	}
}

// OfferBefore is like Offer, for the word directly before the end of the line.
func (c *Cursor) OfferBefore(w Word, all ...Choice) {
	w.Text += mark
	c.Offer(w, all...)
}

// OfferClashing is like Offer, for words that may conflict with an earlier word.
func (c *Cursor) OfferClashing(w Word, all ...Choice) {
	if c.Completes(w) {
		for _, choice := range all {
			c.offers.All = append(c.offers.All, Offer{Column: w.Column, Choice: choice, Clash: true})
		}
	}
}

// OfferName records that a name from the run is valid instead of w.
func (c *Cursor) OfferName(w Word, name Name, of string) {
	if c.Completes(w) {
		c.offers.All = append(c.offers.All, Offer{Column: w.Column, Name: name, Of: of})
	}
}

// Characters for OfferFree.
const (
	AnyText  = ""
	Digits   = "0123456789"
	Decimals = Digits + "."
	Times    = Decimals + "hmsuµn"
)

// OfferFree records that a free value is valid instead of w: any text, or a word of these
// characters that does not begin with a letter.
func (c *Cursor) OfferFree(w Word, of string) {
	if !c.Completes(w) {
		return
	}
	typed := w.Typed()
	c.offers.Free = c.offers.Free || of == AnyText || strings.Trim(typed, of) == "" && strings.TrimLeft(typed, "hmsuµn") == typed
}
