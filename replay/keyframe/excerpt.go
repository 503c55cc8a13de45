package keyframe

// Excerpt is a stretch of the past that a keyframe carries in full, together with the keyframe at its beginning. So questions
// about that time have the answers of the whole run. No file has excerpts.
type Excerpt struct {
	From, To int       // positions
	Past     []Carried // what a keyframe at From would carry, in no order and with repeats
	Lives    []LifeThen
	Refused  []int // positions of commands
}

// Has reports whether an event is in the stretch.
func (x *Excerpt) Has(position int) bool { return x.From <= position && position < x.To }

// LifeThen has the steps of a life during an excerpt, and none of its other facts.
type LifeThen struct {
	Life
	Events int // after which it is the newest life of its node
}
