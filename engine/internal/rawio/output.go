package rawio

import (
	"os"
	"sync"
)

// Output returns the file that the parent has passed with PassOutput.
var Output = sync.OnceValue(func() *os.File { return os.NewFile(outputHandle(), "output") })
