package events

// Checked returns how many events the filter has seen.
func (p *Events) Checked() (n int) {
	if p.list.index != nil {
		_, n = p.list.index.Count()
	}
	return n
}
