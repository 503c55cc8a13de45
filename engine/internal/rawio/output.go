package rawio

import (
	"os"
	"sync"
)

// Output returns the file that the parent has passed with PassOutput.
var Output = sync.OnceValue(func() *os.File { return os.NewFile(outputHandle(), "output") })

// ExitMark begins the line on standard error in which a debuggee tells its session why it exits.
const ExitMark = "raftscope: "
