package replay

import (
	"cmp"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/base/quantity"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// NoticeablePayload is the shortest time for which bytes matter.
const NoticeablePayload = 100 * time.Microsecond

// Payload is the bytes of an entry, a request or a disk operation. The zero value means that they do not matter.
type Payload struct {
	Size   quantity.Size
	Rate   quantity.Rate // of the link or the disk; zero if it has no limit
	OnDisk bool

	// These are for a request on a link with a rate.
	Began   quantity.Rate // the link's rate when the request began, if that has changed since
	Leaving bool          // not all of its bytes have left, and it has not ended
	Arrived quantity.Size // of a snapshot that has not arrived whole
	Wire    time.Duration // until its last byte had left; zero before that
}

// Payload returns the bytes of the machine, if they matter. m may be the zero view.
func (m MachineView) Payload() (p Payload) {
	if !m.Known() {
		return p
	}
	options, simulated := m.t().Options()
	if !simulated {
		return p
	}
	p.Size = quantity.Size(cmp.Or(m.Number(catalog.AttrSize), m.Number(catalog.AttrBytes)))
	modeled := m.Number(catalog.AttrModeled) > 0
	switch kind := m.model(); {
	case kind == catalog.AppendRPC, kind == catalog.InstallRPC:
		p.readLink(m)
	case kind == catalog.Replication:
		p = Payload{Size: quantity.Size(m.Number(catalog.AttrReading)), Rate: options.DiskRate, OnDisk: true}
		modeled = options.SnapshotSize > 0
	case kind == catalog.Install:
		modeled = options.SnapshotSize > 0
	case catalog.IsDisk(kind):
		p.Rate, p.OnDisk = options.DiskRate, true
	}
	if p.Size == 0 || !modeled && max(p.Time(), p.Wire) < NoticeablePayload {
		return Payload{}
	}
	return p
}

func (p *Payload) readLink(m MachineView) {
	began, arrived := quantity.Rate(m.Number(catalog.AttrRate)), quantity.Size(m.Number(catalog.AttrArrived))
	if began == 0 && arrived == 0 {
		return
	}
	p.Wire = time.Duration(m.Number(catalog.AttrWire))
	if p.Leaving = p.Wire == 0 && m.Open(); arrived < p.Size {
		p.Arrived = arrived
	}
	v := m.view()
	if !p.Leaving {
		v.n = m.leftAt()
	}
	from, to, _ := m.Ends()
	if p.Rate = cmp.Or(v.Bandwidth(from, to), began); p.Rate != began {
		p.Began = began
	}
}

// leftAt returns the position at which a request had left, or else that of its newest event.
func (m MachineView) leftAt() (at uint32) {
	for _, at = range m.events() {
		if m.t().Event(int(at)).Key == catalog.AttrWire {
			break
		}
	}
	return at
}

// Known reports whether the bytes matter.
func (p Payload) Known() bool { return p.Size > 0 }

// Time returns how long the bytes take at their rate, if nothing else shares it.
func (p Payload) Time() time.Duration { return p.Rate.Time(p.Size) }

// Amount returns "15 MB", or "4 GB of 10 GB" for a snapshot that has arrived in part. It is empty for the zero value.
func (p Payload) Amount() string {
	switch {
	case !p.Known():
		return ""
	case p.Arrived > 0:
		return p.Arrived.Rounded() + " of " + p.Size.Rounded()
	}
	return p.Size.Rounded()
}

// Pace returns the rate as users type it, "100Mbit" or "200MB/s". It is empty without a limit.
func (p Payload) Pace() string {
	switch {
	case p.Rate == 0:
		return ""
	case p.OnDisk:
		return p.Rate.InBytes()
	case p.Began > 0:
		return p.Began.String() + ", then " + p.Rate.String()
	}
	return p.Rate.String()
}

// String returns "15 MB at 100Mbit".
func (p Payload) String() string {
	if p.Rate == 0 {
		return p.Amount()
	}
	return p.Amount() + " at " + p.Pace()
}

// WithWire is String with the time on the wire, which tells that from the link's delay.
func (p Payload) WithWire() string {
	if p.Wire == 0 {
		return p.String()
	}
	return p.String() + ", " + human.Duration(sm.Time(p.Wire)) + " on the wire"
}
