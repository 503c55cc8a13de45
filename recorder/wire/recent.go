package wire

// Recent is a small cache in front of a map of strings. Events repeat a few dozen strings, and to hash them whole costs more
// than to store the event. The zero value is empty. It has no methods, which every importer would compile again.
type Recent[T any] [256]struct {
	key   string
	value T
}

// slotOf only looks at three bytes. A collision costs a look into the map.
func slotOf(key string) uint8 {
	n := len(key)
	return uint8(n)*37 + key[0]*11 + key[n/2]*5 + key[n-1]
}

// Recall returns the value of a key, which must not be empty.
func Recall[T any](r *Recent[T], key string) (value T, ok bool) {
	slot := &r[slotOf(key)]
	return slot.value, slot.key == key
}

// Remember stores the value of a key that is not empty, in place of another one.
func Remember[T any](r *Recent[T], key string, value T) {
	slot := &r[slotOf(key)]
	slot.key = key
	slot.value = value
}
