//go:build !race

package payload

const detectsRaces = false
