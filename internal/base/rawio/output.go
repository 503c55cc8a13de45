package rawio

import (
	"os"
	"sync"
)

// Output returns the file that the parent has passed with PassOutput.
func Output() *os.File { return output() }

var output = sync.OnceValue(func() *os.File { return os.NewFile(outputHandle(), "output") })
