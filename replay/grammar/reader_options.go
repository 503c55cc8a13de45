package grammar

import (
	"slices"
	"strings"

	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
)

// commandOption is a keyword, or NAME= with a value. A command's options can be in any order.
type commandOption struct {
	name   string // with its equals sign, if it takes a value
	doc    string
	values string                 // allowed values, for errors; may be empty
	unless []string               // options that it excludes
	next   bool                   // the value can also be the next word, as in --depth 2
	hidden bool                   // completion does not offer it
	set    func(value words.Word) // if the option takes no value, it gets the keyword
}

// excludes reports whether the two options cannot be combined.
func (o commandOption) excludes(other commandOption) bool {
	return slices.Contains(o.unless, other.name) || slices.Contains(other.unless, o.name)
}

// value returns the value in a word. ok is false if the word is not this option.
func (o commandOption) value(w words.Word) (v words.Word, ok bool) {
	prefix := o.name
	switch {
	case w.Label != "":
		return words.Word{Text: w.Text, Column: w.Column + len(w.Label)}, w.Label == o.name
	case w.Quoted:
		return v, false
	case w.Text == o.name && !strings.HasSuffix(o.name, "="):
		return w, true
	case o.next:
		prefix += "="
	}
	text, ok := strings.CutPrefix(w.Text, prefix)
	return wordPart(text, w.Column+len(prefix)), ok && strings.HasSuffix(prefix, "=")
}

// wordPart returns a part of a word as a word. An empty one counts as quoted, or an error would take it for the end of the line.
func wordPart(text string, column int) words.Word {
	return words.Word{Text: text, Column: column, Quoted: text == ""}
}

// prefixed reads an optional word like size=SIZE, and returns its value. unit stands for that in errors.
func (r *Reader) prefixed(prefix, unit, doc string) (v words.Word, ok bool) {
	v, ok = commandOption{name: prefix}.value(r.Peek())
	if !ok || r.Err != nil {
		r.suggest(r.Peek(), prefix, doc)
		r.Also(prefix + unit)
		return v, false
	}
	r.Take()
	return v, true
}

// options reads all remaining words as options. It returns the words by option name.
func (r *Reader) options(all []commandOption) map[string]words.Word {
	given := map[string]words.Word{}
	for r.Err == nil && !r.Done() {
		r.option(all, given)
	}
	return given
}

// option reads one option.
func (r *Reader) option(all []commandOption, given map[string]words.Word) {
	w := r.Peek()
	for _, o := range all {
		v, ok := o.value(w)
		if !ok {
			continue
		}
		if _, twice := given[o.name]; twice {
			r.Fail(w, "each option only once")
		}
		for _, other := range all {
			if _, there := given[other.name]; there && o.excludes(other) {
				r.Fail(w, "only one of "+other.name+" and "+o.name)
			}
		}
		given[o.name] = w
		r.Take()
		if o.next && v == w {
			v = r.Take()
		}
		if r.Err == nil {
			o.set(v)
		}
		return
	}
	r.unknownOption(w, all, given)
}

// unknownOption fails because of a word that is not an option.
func (r *Reader) unknownOption(w words.Word, all []commandOption, given map[string]words.Word) {
	all = possible(all, given)
	r.Offer(w, choices(all)...)
	var names, plain []string
	for _, o := range all {
		if w.Is(strings.TrimSuffix(o.name, "=")) && !w.Quoted {
			values := ""
			if o.values != "" {
				values = ", where VALUE is " + o.values
			}
			r.Fail(w, o.name+"VALUE"+values)
			return
		}
		names, plain = append(names, o.name), append(plain, strings.TrimSuffix(o.name, "="))
	}
	expected := "an option: " + words.OneOf(names) + "; or " + nothingMore
	if len(all) < 2 {
		for _, name := range names {
			r.Also(name)
		}
		expected = nothingMore
	}
	expected = r.or() + expected
	if name, _, ok := strings.Cut(w.Text, "="); ok && !slices.Contains(plain, name) && words.Nearest(name, plain) != "" && !w.Quoted {
		w.Text, names = name, plain
	}
	r.Err = r.Unknown(w, expected, append(names, r.also...))
}

// possible returns the options that can still follow.
func possible(all []commandOption, given map[string]words.Word) []commandOption {
	return slices.DeleteFunc(slices.Clone(all), func(o commandOption) bool {
		_, out := given[o.name]
		for _, other := range all {
			_, there := given[other.name]
			out = out || there && o.excludes(other)
		}
		return out || o.hidden
	})
}

func choices(all []commandOption) (out []words.Choice) {
	for _, o := range all {
		if !o.hidden {
			out = append(out, words.Choice{Text: o.name, Doc: o.doc})
		}
	}
	return out
}

// conditionAndOptions reads a condition and the options after it.
func (r *Reader) conditionAndOptions(all []commandOption) cond.Cond {
	after := r.CutEnd(func(w words.Word) bool {
		return w.Label == "" && slices.ContainsFunc(all, func(o commandOption) bool { _, ok := o.value(w); return ok })
	})
	c := r.Condition()
	if w, ok := r.MayEnd(); ok {
		r.Cursor.Offer(w, choices(all)...)
	}
	r.Cursor = after
	r.options(all)
	return c
}
