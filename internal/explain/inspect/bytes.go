package inspect

import (
	"cmp"

	"raftscope/internal/base/quantity"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// size returns the size of the machine. Where it matters, it has the decimal units in which users give it.
func (in *inspector) size() Field {
	exact := cmp.Or(in.field("size", catalog.AttrSize), in.field("size", catalog.AttrBytes))
	p := in.m.Payload()
	if !p.Known() {
		return exact
	}
	text := p.Size.Rounded()
	if _, ok := in.takeAttr(catalog.AttrModeled); ok {
		text += ", modeled"
	}
	in.takeAttr(catalog.AttrReading)
	return textField("size", text)
}

// pace adds the rate of the machine's link or disk, and the time that its bytes take.
func (in *inspector) pace() {
	p := in.m.Payload()
	in.takeAttr(catalog.AttrArrived)
	rate, _ := in.takeAttr(catalog.AttrRate)
	switch wire := in.field("on the wire", catalog.AttrWire); {
	case p.Rate == 0 && rate.Num > 0: // it has few bytes
		in.add(textField("bandwidth", quantity.Rate(rate.Num).String()), wire)
	case p.Rate == 0:
	case p.OnDisk:
		in.add(textField("disk rate", p.Pace()), Field{"bytes take", DurationBounds{sm.Time(p.Time()), sm.Time(p.Time())}})
	case p.Arrived > 0:
		in.add(textField("arrived", p.Amount()), textField("bandwidth", p.Pace()))
	default:
		in.add(textField("bandwidth", p.Pace()), wire)
	}
}
