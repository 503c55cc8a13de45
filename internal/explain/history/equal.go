package history

// Writes without an answer that do the same are interchangeable. So the search only tries orders
// in which they take effect in the order of their starts.

// valueChange is what a call does. Equal writes have the same.
type valueChange struct {
	op      callAction
	text    string   // argument of set, cas or append
	leaves  keyValue // value after a set or cas
	expects keyValue // value that a cas needs
	by      int64    // number that an incr adds

	expectsLike shownText // stands for expects, if only its beginning and its size are known
}

// accepts reports whether a cas may succeed if the key has a value.
func (c *valueChange) accepts(v keyValue) bool {
	if c.expectsLike.size > 0 {
		like := observedValue{known: true, shownText: c.expectsLike}
		return like.matches(v)
	}
	return v == c.expects
}

// groupEqual groups the equal writes without an answer. It returns the number of groups.
func groupEqual(all []checkedCall) int {
	groups := map[valueChange]int{}
	var sizes []int
	for i := range all {
		o := &all[i]
		if o.answered() {
			continue
		}
		c := o.valueChange
		if groups[c] == 0 {
			sizes = append(sizes, 0)
			groups[c] = len(sizes)
		}
		o.group = groups[c]
		o.nth = sizes[o.group-1]
		sizes[o.group-1]++
	}
	return len(sizes)
}

// searchState is a state of the search: the value of the key, and how many writes of each group have
// taken effect. A group has one byte. If it overflows, the search tries more orders than it
// needs.
type searchState struct {
	keyValue
	done string
}

// allows reports whether o is the next write of its group.
func (s searchState) allows(o *checkedCall) bool {
	if o.group == 0 {
		return true
	}
	done := 0
	if o.group <= len(s.done) {
		done = int(s.done[o.group-1])
	}
	return done == o.nth%256
}

// after returns the state after o, which left v.
func (s searchState) after(o *checkedCall, v keyValue) searchState {
	if o.group == 0 {
		return searchState{v, s.done}
	}
	done := make([]byte, max(o.group, len(s.done)))
	copy(done, s.done)
	done[o.group-1]++
	return searchState{v, string(done)}
}
