//go:build !go1.27

package early

// state is the state of the runtime's generator (rand.go, cheaprand).
type state = uint64

const (
	step  state = 0xa0761d6478bd642f // what each draw adds
	quiet state = 0x1e06b63513fcbfe9 // the next 6000 draws fill no cache; initialization takes about 230
)
