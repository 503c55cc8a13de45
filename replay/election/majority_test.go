package election

import "testing"

// A majority is the smallest size at which any two groups share a voter.
func TestOf(t *testing.T) {
	for voters := range 10 {
		if n := Majority(voters); 2*n <= voters || 2*(n-1) > voters {
			t.Errorf("a majority of %d is %d", voters, n)
		}
	}
}
