package human

// Marks in the errors of the command parsers. Such an error is offered to other programs as text, so the prompt and the grammar
// find its parts by these marks. If you write such a part, use the constant.
const (
	OneOfMark = "one of "  // a list follows, up to a semicolon or the end
	NodeMark  = "a node: " // the nodes that fit follow
	LikeMark  = "like "    // a made-up operation follows, which the prompt replaces with a real one

	TypeMark      = "type: " // a command line follows, up to the end of the sentence
	FirstTypeMark = "Type: " // TypeMark at the beginning of a sentence
)
