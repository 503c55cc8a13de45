package replay

import (
	"sync"

	"raftscope/replay/grammar"
	"raftscope/sm"
)

// parsedCommands is what a timeline knows about its commands besides their texts.
type parsedCommands struct {
	mu      sync.RWMutex
	byText  map[string]grammar.RecordedCommand
	bytes   int          // of the texts in byText
	refused map[int]bool // by position
}

// parsedBytesMax limits the texts whose commands are kept. A command takes many times the memory of its text.
const parsedBytesMax = 1 << 20

// CommandAt returns the command of an event. It is the zero value for other events.
func (t *Timeline) CommandAt(event int) grammar.RecordedCommand {
	e := t.Event(event)
	if e.Type != sm.Command {
		return grammar.RecordedCommand{}
	}
	c := t.ParseCommand(e.Text)

	t.parsed.mu.RLock()
	defer t.parsed.mu.RUnlock()
	c.Refused = t.parsed.refused[event]
	return c
}

// IsGiven reports whether an event is a command that the cluster was given. See grammar.IsExpiry for the others.
func (t *Timeline) IsGiven(event int) bool {
	e := t.Event(event)
	return e.Type == sm.Command && !grammar.IsExpiry(e.Text)
}

// ParseCommand is CommandAt for the text of a command, which does not tell whether it was refused. Each text is parsed once.
func (t *Timeline) ParseCommand(text string) grammar.RecordedCommand {
	p := &t.parsed
	p.mu.RLock()
	c, ok := p.byText[text]
	p.mu.RUnlock()
	if ok {
		return c
	}

	c = grammar.RecordedCommand{Typed: grammar.Lenient(text), Class: grammar.ClassOf(text)}
	if t.repairs(c.Typed) {
		c.Class = grammar.RepairClass
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	if p.bytes += len(text); p.bytes <= parsedBytesMax {
		if p.byText == nil {
			p.byText = map[string]grammar.RecordedCommand{}
		}
		p.byText[text] = c
	}
	return c
}

// repairs reports whether a command of a verb for faults ends one.
func (t *Timeline) repairs(c grammar.Command) bool {
	switch c := c.(type) {
	case grammar.Disk:
		return c.State == grammar.DiskHeal
	case grammar.Bandwidth:
		options, _ := t.Options()
		return c.Rate == 0 || c.Rate == options.Bandwidth
	}
	return false
}

// setRefused says whether the cluster has refused the command of an event.
func (t *Timeline) setRefused(event int, refused bool) {
	p := &t.parsed
	p.mu.Lock()
	defer p.mu.Unlock()

	if !refused {
		delete(p.refused, event)
		return
	}
	if p.refused == nil {
		p.refused = map[int]bool{}
	}
	p.refused[event] = true
}
