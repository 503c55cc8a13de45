package catalog

import "slices"

// The reasons of a real server's life whose recording has no orderly end.
const (
	EndsInDeath   = "the process ended without a shutdown, and its last moments are not recorded"
	EndsUnknown   = "its recording ends here"
	EndsInSilence = "its recording ends here, and it no longer answers"
	EndsDropped   = "the recorder dropped what follows, because its disk was slow or failed"
	EndsMissing   = "what follows is damaged, or in another file"
)

// EndsAbruptly reports whether the reason of a life is one of these. The server may have done more than its recording shows.
func EndsAbruptly(reason string) bool {
	return slices.Contains([]string{EndsInDeath, EndsUnknown, EndsInSilence, EndsDropped, EndsMissing}, reason)
}
