package explore

import (
	"fmt"
	"strconv"
	"strings"
	"time"
)

// Limits of a search.
const (
	LengthMin = time.Second
	LengthMax = 200 * 365 * 24 * time.Hour // a little less than a time.Duration holds
	JobsMax   = 1024
	shardsMax = 10_000
)

// Options of a search.
type Options struct {
	Dir  string // required; it must be missing, empty, or from a search with the same Spec and Shard
	Spec Spec

	// Length is the virtual time of all shards together. If it is more than one seed, it is rounded up
	// to whole seeds. With 0, the search runs until it is stopped.
	Length time.Duration
	Shard  Shard

	Jobs      int  // workers; 0 means DefaultJobs
	SkipKnown bool // do not shrink the scenarios of known findings
}

// Shard is one of several equal parts of a search. It has every Count-th seed, so a longer search
// extends each shard. The zero value is the whole search.
type Shard struct {
	Index int // from 0
	Count int
}

// ParseShard reads a shard like "0/4".
func ParseShard(text string) (Shard, error) {
	i, n, _ := strings.Cut(text, "/")
	index, badIndex := strconv.Atoi(i)
	count, badCount := strconv.Atoi(n)
	switch {
	case badIndex != nil || badCount != nil || count < 1 || count > shardsMax:
		return Shard{}, fmt.Errorf("got %q, expected I/N like 0/4, with N from 1 to %d", text, shardsMax)
	case index < 0 || index >= count:
		return Shard{}, fmt.Errorf("got %q, expected 0/%d to %d/%[2]d: shards count from 0", text, count, count-1)
	case count == 1:
		return Shard{}, nil
	}
	return Shard{index, count}, nil
}

// String returns the text for ParseShard, or "" for the whole search.
func (s Shard) String() string {
	if s == (Shard{}) {
		return ""
	}
	return fmt.Sprintf("%d/%d", s.Index, s.Count)
}
