package kv

import (
	"errors"
	"fmt"
	"strconv"
)

// The errors that Add wraps.
var (
	ErrNotANumber = errors.New("the value is not a number")
	ErrOutOfRange = errors.New("the number is out of range")
)

// Add returns the sum of a key's value and a decimal number. A missing key counts as 0.
func Add(old string, exists bool, number string) (string, error) {
	by, err := strconv.ParseInt(number, 10, 64)
	if err != nil {
		return "", fmt.Errorf("%w: %s", ErrOutOfRange, Show(number))
	}
	var value int64
	if exists {
		if value, err = strconv.ParseInt(old, 10, 64); err != nil {
			return "", fmt.Errorf("%w: it is %s", ErrNotANumber, Show(old))
		}
	}
	if sum := value + by; (sum > value) == (by > 0) {
		return strconv.FormatInt(sum, 10), nil
	}
	return "", fmt.Errorf("%w: %d plus %d", ErrOutOfRange, value, by)
}
