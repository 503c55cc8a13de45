package record

// Options say what a Recorder keeps. The zero value is safe in production.
type Options struct{}
