package otlp

import (
	"cmp"
	"fmt"

	"raftscope/internal/base/human"
)

// Receipt says what the collector has confirmed.
type Receipt struct {
	Delivered int    // spans that it accepted
	Rejected  int    // spans that it rejected from batches that it accepted in part
	Message   string // its first reason for that, or else its first warning; safe to print
}

// String returns a sentence without its period, like "Delivered 12 spans".
func (r Receipt) String() string {
	delivered := "Delivered " + human.Plural(r.Delivered, "span")
	if r.Rejected == 0 {
		return delivered
	}
	return fmt.Sprintf("%s, but the collector rejected %d more (%s)", delivered, r.Rejected, cmp.Or(r.Message, "it gave no reason"))
}

func (r *Receipt) add(spans int, got partialSuccess) {
	rejected := int(min(max(got.rejected, 0), int64(spans)))
	if r.Message == "" || r.Rejected == 0 && rejected > 0 {
		r.Message = got.message
	}
	r.Delivered += spans - rejected
	r.Rejected += rejected
}
