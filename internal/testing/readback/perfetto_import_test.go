package readback

import (
	"os"
	"strconv"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"

	"raftscope/sm"
)

// This file imports a trace by the rules of Perfetto's trace processor. What that would drop or change fails the test.

// perfettoSchema is the part of Perfetto's schema that we use. A field is name:number:type, and * means repeated.
const perfettoSchema = `Trace packet:1:*Packet
Packet clocks:6:Clocks time:8:uint64 sequence:10:uint32 event:11:Event interned:12:Interned flags:13:uint32 track:60:Track
Clocks clock:1:*Clock primary:2:int32
Clock id:1:uint32 time:2:uint64
Interned category:1:*Word name:2:*Word arg:3:*Word
Word id:1:uint64 text:2:string
Track id:1:uint64 name:2:string process:3:Process parent:5:uint64 counter:8:Counter description:14:string
Process id:1:int32 name:6:string
Counter
Event category_id:3:uint64 args:4:*Arg type:9:int32 name_id:10:uint64 track:11:uint64 category:22:string name:23:string count:30:int64 flows:47:*fixed64 flow_ends:48:*fixed64
Arg arg_id:1:uint64 num:4:int64 text:6:string arg:10:string`

func perfettoDescriptor(t *testing.T) protoreflect.MessageDescriptor {
	file := &descriptorpb.FileDescriptorProto{Name: new("trace.proto")}
	for line := range strings.Lines(perfettoSchema) {
		words := strings.Fields(line)
		m := &descriptorpb.DescriptorProto{Name: &words[0]}
		for _, word := range words[1:] {
			parts := strings.Split(word, ":")
			number, _ := strconv.Atoi(parts[1])
			f := &descriptorpb.FieldDescriptorProto{Name: &parts[0], Number: new(int32(number))}
			typ, repeated := strings.CutPrefix(parts[2], "*")
			if repeated {
				f.Label = descriptorpb.FieldDescriptorProto_LABEL_REPEATED.Enum()
			}
			if scalar, ok := descriptorpb.FieldDescriptorProto_Type_value["TYPE_"+strings.ToUpper(typ)]; ok {
				f.Type = descriptorpb.FieldDescriptorProto_Type(scalar).Enum()
			} else {
				f.Type, f.TypeName = descriptorpb.FieldDescriptorProto_TYPE_MESSAGE.Enum(), new("."+typ)
			}
			m.Field = append(m.Field, f)
		}
		file.MessageType = append(file.MessageType, m)
	}
	d, err := protodesc.NewFile(file, nil)
	if err != nil {
		t.Fatal(err)
	}
	return d.Messages().Get(0)
}

type perfettoMessage struct{ protoreflect.Message }

func (m perfettoMessage) field(name string) protoreflect.FieldDescriptor {
	return m.Descriptor().Fields().ByName(protoreflect.Name(name))
}
func (m perfettoMessage) has(name string) bool               { return m.Has(m.field(name)) }
func (m perfettoMessage) get(name string) protoreflect.Value { return m.Get(m.field(name)) }
func (m perfettoMessage) sub(name string) perfettoMessage {
	return perfettoMessage{m.get(name).Message()}
}

func (m perfettoMessage) each(name string, do func(protoreflect.Value)) {
	for list, i := m.get(name).List(), 0; i < list.Len(); i++ {
		do(list.Get(i))
	}
}

type perfettoTrack struct {
	node, name string
	isCounter  bool
	open       []*perfettoSlice
}

// perfettoSlice is a slice, an instant, or a value of a counter.
type perfettoSlice struct {
	track          *perfettoTrack
	category, name string
	from, to       sm.Time
	args           map[string]any // string or int64
	count          int64
	parent         *perfettoSlice
}

type perfettoTrace struct {
	t      *testing.T
	slices []*perfettoSlice
	counts []*perfettoSlice
	arrows [][2]*perfettoSlice

	tracks map[uint64]*perfettoTrack
	words  map[string]string         // by table and ID
	flows  map[uint64]*perfettoSlice // the last slice; nil if the flow has ended
	now    sm.Time
}

func importPerfetto(t *testing.T, path string) *perfettoTrace {
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	root := dynamicpb.NewMessage(perfettoDescriptor(t))
	if err := proto.Unmarshal(data, root); err != nil {
		t.Fatal(err)
	}
	trace := &perfettoTrace{t: t, tracks: map[uint64]*perfettoTrack{0: {}}, flows: map[uint64]*perfettoSlice{}}
	perfettoMessage{root}.each("packet", func(v protoreflect.Value) { trace.packet(perfettoMessage{v.Message()}) })
	for _, track := range trace.tracks {
		trace.require(len(track.open) == 0, "each slice ends")
	}
	return trace
}

func (p *perfettoTrace) require(ok bool, rule string) {
	if !ok {
		p.t.Fatalf("at %d ns, the trace breaks a rule: %s", p.now, rule)
	}
}

func (p *perfettoTrace) packet(m perfettoMessage) {
	const cleared, needed = 1, 2
	flags := m.get("flags").Uint()
	if flags&cleared != 0 {
		p.words = map[string]string{}
	}
	p.require(m.get("sequence").Uint() == 2 && p.words != nil, "one sequence, which begins with a cleared state")
	for _, table := range []string{"category", "name", "arg"} {
		m.sub("interned").each(table, func(v protoreflect.Value) {
			word := perfettoMessage{v.Message()}
			key := table + word.get("id").String()
			_, taken := p.words[key]
			p.require(!taken && word.get("id").Uint() != 0, "an interned string has a new ID")
			p.words[key] = word.get("text").String()
		})
	}
	if m.has("track") {
		p.describe(m.sub("track"))
	}
	if m.has("event") {
		at := sm.Time(m.get("time").Uint())
		p.require(m.has("time") && at >= p.now, "time never goes back")
		p.require(flags&needed != 0, "an event says that it needs interned strings")
		p.now = at
		p.event(m.sub("event"))
	}
}

func (p *perfettoTrace) describe(m perfettoMessage) {
	id, parent := m.get("id").Uint(), p.tracks[m.get("parent").Uint()]
	p.require(p.tracks[id] == nil && parent != nil, "a track is described once, after its parent")
	track := &perfettoTrack{node: parent.node, name: m.get("name").String(), isCounter: m.has("counter")}
	if m.has("process") {
		track.node = m.sub("process").get("name").String()
		p.require(m.sub("process").get("id").Int() > 0, "a process has an ID")
	}
	p.tracks[id] = track
}

func (p *perfettoTrace) word(m perfettoMessage, table string) string {
	if m.has(table) {
		return m.get(table).String()
	}
	word, ok := p.words[table+m.get(table+"_id").String()]
	p.require(ok, "a string is interned before it is used")
	return word
}

func (p *perfettoTrace) event(m perfettoMessage) {
	const begin, end, instant, counter = 1, 2, 3, 4
	typ, track := m.get("type").Int(), p.tracks[m.get("track").Uint()]
	p.require(track != nil && track.isCounter == (typ == counter), "an event has a track of its type")
	s := &perfettoSlice{track: track, from: p.now, to: p.now, args: map[string]any{}, count: m.get("count").Int()}
	if n := len(track.open); n > 0 {
		s.parent = track.open[n-1]
	}
	switch typ {
	case counter:
		p.counts = append(p.counts, s)
	case end:
		p.require(s.parent != nil, "an end has a begin")
		s, track.open = s.parent, track.open[:len(track.open)-1]
		s.to = p.now
	case begin:
		track.open = append(track.open, s)
		fallthrough
	case instant:
		s.category, s.name, p.slices = p.word(m, "category"), p.word(m, "name"), append(p.slices, s)
	}
	m.each("args", func(v protoreflect.Value) {
		arg := perfettoMessage{v.Message()}
		key := p.word(arg, "arg")
		p.require(s.args[key] == nil, "the arguments of a slice have different names")
		if s.args[key] = arg.get("num").Int(); arg.has("text") {
			s.args[key] = arg.get("text").String()
		}
	})
	m.each("flows", func(v protoreflect.Value) { p.flow(v.Uint(), s) })
	m.each("flow_ends", func(v protoreflect.Value) {
		p.require(p.flows[v.Uint()] != nil, "a flow begins before it ends")
		p.flow(v.Uint(), s)
		p.flows[v.Uint()] = nil
	})
}

func (p *perfettoTrace) flow(id uint64, s *perfettoSlice) {
	if last, used := p.flows[id]; used {
		p.require(last != nil, "the ID of a flow is used only once")
		p.require(last.from <= s.from, "a flow leads to a slice that is not older")
		p.arrows = append(p.arrows, [2]*perfettoSlice{last, s})
	}
	p.flows[id] = s
}
