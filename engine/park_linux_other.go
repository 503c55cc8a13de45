//go:build linux && !amd64

package engine

import "errors"

func park(int) error { return errors.New("under Delve, it can only be stopped on amd64") }
