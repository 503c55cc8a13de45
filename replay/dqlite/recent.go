package dqlite

// recentMap is a map that forgets its oldest keys when it is full.
type recentMap[K comparable, V any] struct {
	values map[K]*V
	keys   []K // a ring once it is full
	oldest int
	max    int
}

func newRecent[K comparable, V any](max int) recentMap[K, V] {
	return recentMap[K, V]{values: make(map[K]*V), max: max}
}

// get returns the value of a key, or nil.
func (r *recentMap[K, V]) get(k K) *V { return r.values[k] }

// getOr returns the value of a key. A new key gets a copy of fresh.
func (r *recentMap[K, V]) getOr(k K, fresh V) *V {
	v := r.get(k)
	if v == nil {
		v = new(fresh)
		r.set(k, v)
	}
	return v
}

// set sets the value of a key.
func (r *recentMap[K, V]) set(k K, v *V) {
	if _, known := r.values[k]; !known {
		if len(r.keys) < r.max {
			r.keys = append(r.keys, k)
		} else {
			delete(r.values, r.keys[r.oldest])
			r.keys[r.oldest] = k
			r.oldest = (r.oldest + 1) % r.max
		}
	}
	r.values[k] = v
}
