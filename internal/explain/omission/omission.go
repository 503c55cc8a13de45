// Package omission says what a result does not cover: the parts of its input that were not read, and the checks that were skipped
// or gave up. An all-clear is only true without them, so every verdict and every summary comes with its list:
//
//	all := omission.Input{IsCut: true, Branch: 1, OtherBranches: []int{2}}.Omissions()
//	all.Doubt() // "the recording is damaged"
//	all.Texts() // a sentence about the cut, and one about branch 2
package omission

import "slices"

// Kind says what is left out. The values are the words in JSON.
type Kind string

// The kinds. A violation can hide in the first three, so they leave a verdict open.
const (
	Damage    Kind = "damage"
	Cut       Kind = "cut"       // the end of the run is missing
	Undecided Kind = "undecided" // a search gave up
	Unchecked Kind = "unchecked" // a check was skipped, or the input never has what it needs
	Branches  Kind = "branches"  // the file has other runs
)

// Item is one omission. Fields never change their meaning in JSON, but there can be new ones.
type Item struct {
	Kind     Kind   `json:"kind"`
	Text     string `json:"text"` // whole sentences; safe to print
	Branches []int  `json:"branches,omitempty"`

	// Doubt is the clause that follows "not decided: ". It is empty if the item leaves no verdict open.
	Doubt string `json:"-"`
}

// List has the omissions of one result. It is empty if all was read and checked.
type List []Item

// Doubt says why a check that has found nothing proves nothing. It returns "" if there is no such reason.
func (all List) Doubt() string {
	for _, x := range all {
		if x.Doubt != "" {
			return x.Doubt
		}
	}
	return ""
}

// MayLackEvents reports whether the input is damaged or cut.
func (all List) MayLackEvents() bool {
	return slices.ContainsFunc(all, func(x Item) bool { return x.Kind == Damage || x.Kind == Cut })
}

// Without returns the items of all other kinds.
func (all List) Without(kinds ...Kind) List {
	return slices.DeleteFunc(slices.Clone(all), func(x Item) bool { return slices.Contains(kinds, x.Kind) })
}

// Besides returns the items that a verdict with this doubt does not name. With "", it returns all.
func (all List) Besides(doubt string) List {
	return slices.DeleteFunc(slices.Clone(all), func(x Item) bool { return doubt != "" && x.Doubt == doubt })
}

// Texts returns the Text of each item.
func (all List) Texts() (texts []string) {
	for _, x := range all {
		texts = append(texts, x.Text)
	}
	return texts
}
