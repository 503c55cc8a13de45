//go:build go1.27 && !go1.28

package early

// state is the state of the runtime's generator (rand.go, cheaprand).
type state = uint32

const (
	step  state = 0x53c5ca59 // what each draw adds
	quiet state = 0x8b50b97e // the next 6000 draws fill no cache; initialization takes about 230
)
