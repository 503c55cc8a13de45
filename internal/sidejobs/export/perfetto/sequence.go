package perfetto

import (
	"io"
	"math"
	"strings"
	"time"

	"raftscope/internal/sidejobs/export"
	"raftscope/sm"
)

const (
	// sequenceID is that of all packets. 1 belongs to Perfetto's own service.
	sequenceID = 2
	// A table interns at most internedMax strings of at most internedLen bytes. Others are repeated in each packet.
	internedMax = 1 << 12
	internedLen = 100
)

// packetWriter writes packets. After an error, it writes nothing more.
type packetWriter struct {
	to  io.Writer
	err error
	now sm.Time // of the next packet; never negative

	packet   export.ProtoMessage
	interned export.ProtoMessage // the strings that this packet uses first

	categories, names, argNames internTable
	tracks                      trackUUID // the last one
}

// trackUUID identifies a track.
type trackUUID uint64

// flowID identifies a chain of arrows. It leads through all slices that name it.
type flowID uint64

// trackEvent is the content of a track event.
type trackEvent struct {
	category, name string
	rare           bool // the name is not worth interning
	args           []export.Attribute
	flows          []flowID // they start here, or pass through
	flowEnds       []flowID // Perfetto ignores those that have not started yet
}

func text(key, value string) export.Attribute {
	return export.Attribute{Key: key, Text: value, IsText: true}
}

// internTable has interned strings, and the fields that are needed to use them.
type internTable struct {
	ids                    map[string]uint64
	define, byID, inPacket export.ProtoField
}

func newSequence(to io.Writer) packetWriter {
	return packetWriter{
		to:         to,
		categories: internTable{map[string]uint64{}, internedCategories, eventCategoryID, eventCategory},
		names:      internTable{map[string]uint64{}, internedNames, eventNameID, eventName},
		argNames:   internTable{map[string]uint64{}, internedArgNames, argNameID, argName},
	}
}

// start writes the first packet. date is that of time 0. It is left out if Perfetto's clock does not have it.
func (s *packetWriter) start(date time.Time) {
	p := &s.packet
	clock := func(id, ns uint64) {
		p.Nested(clocksClock, func() {
			p.Uint(clockID, id)
			p.Uint(clockTime, ns)
		})
	}
	s.write(func() {
		p.Uint(packetFlags, flagStateCleared)
		p.Nested(packetClocks, func() {
			clock(clockBoot, 0)
			if date.After(time.Unix(0, 0)) && date.Before(time.Unix(0, math.MaxInt64)) {
				clock(clockReal, uint64(date.UnixNano()))
			}
			p.Uint(clocksPrimary, clockBoot)
		})
	})
}

// describe makes a new track, with the fields that fill adds to the packet.
func (s *packetWriter) describe(fill func(p *export.ProtoMessage)) trackUUID {
	s.tracks++
	s.write(func() {
		s.packet.Nested(packetTrack, func() {
			s.packet.Uint(trackID, uint64(s.tracks))
			fill(&s.packet)
		})
	})
	return s.tracks
}

func (s *packetWriter) begin(track trackUUID, m trackEvent)   { s.mark(track, typeBegin, &m) }
func (s *packetWriter) instant(track trackUUID, m trackEvent) { s.mark(track, typeInstant, &m) }

// end ends the innermost slice of a track, and adds the arguments and flows of m to it.
func (s *packetWriter) end(track trackUUID, m trackEvent) { s.mark(track, typeEnd, &m) }

func (s *packetWriter) count(track trackUUID, n int64) {
	s.event(track, typeCounter, func() { s.packet.Uint(eventCount, uint64(n)) })
}

func (s *packetWriter) mark(track trackUUID, typ uint64, m *trackEvent) {
	p := &s.packet
	s.event(track, typ, func() {
		if typ != typeEnd {
			if s.intern(&s.categories, m.category); m.rare {
				p.Text(eventName, m.name)
			} else {
				s.intern(&s.names, m.name)
			}
		}
		for _, a := range m.args {
			p.Nested(eventArg, func() {
				if s.intern(&s.argNames, a.Key); a.IsText {
					p.Text(argText, a.Text)
				} else {
					p.Uint(argNum, uint64(a.Num))
				}
			})
		}
		for _, f := range m.flows {
			p.Fixed(eventFlows, uint64(f))
		}
		for _, f := range m.flowEnds {
			p.Fixed(eventFlowEnds, uint64(f))
		}
	})
}

func (s *packetWriter) event(track trackUUID, typ uint64, fill func()) {
	p := &s.packet
	s.write(func() {
		p.Uint(packetTime, uint64(s.now))
		p.Uint(packetFlags, flagNeedsState)
		p.Nested(packetEvent, func() {
			p.Uint(eventType, typ)
			p.Uint(eventTrack, uint64(track))
			fill()
		})
	})
}

// intern adds a string to the packet, as a number if possible.
func (s *packetWriter) intern(t *internTable, word string) {
	id, known := t.ids[word]
	if !known {
		if len(t.ids) == internedMax || len(word) > internedLen {
			s.packet.Text(t.inPacket, word)
			return
		}
		id = uint64(len(t.ids) + 1)
		t.ids[strings.Clone(word)] = id
		s.interned.Nested(t.define, func() {
			s.interned.Uint(internID, id)
			s.interned.Text(internText, word)
		})
	}
	s.packet.Uint(t.byID, id)
}

// write writes one packet, with the fields that fill adds to it.
func (s *packetWriter) write(fill func()) {
	if s.err != nil {
		return
	}
	p := &s.packet
	*p, s.interned = (*p)[:0], s.interned[:0]
	p.Nested(tracePacket, func() {
		p.Uint(packetSequence, sequenceID)
		if fill(); len(s.interned) > 0 {
			p.Bytes(packetInterned, s.interned)
		}
	})
	_, s.err = s.to.Write(*p)
}
