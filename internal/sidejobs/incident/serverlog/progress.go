package serverlog

// progressReporter tells the caller how far Read is. Reading the files takes about two thirds of the time.
type progressReporter struct {
	tell        func(done, total int64) // can be nil
	bytes, size int64                   // of all files
}

const (
	progressTotal   = 3000
	progressReading = 2000
)

// Write counts bytes of the files as read.
func (p *progressReporter) Write(read []byte) (int, error) {
	if p.bytes += int64(len(read)); p.tell != nil && p.size > 0 {
		p.tell(progressReading*min(p.bytes, p.size)/p.size, progressTotal)
	}
	return len(read), nil
}

// found says how many records the finders have got.
func (p *progressReporter) found(done, records int64) {
	if p.tell != nil {
		p.tell(progressReading+(progressTotal-progressReading)*min(done, records)/records, progressTotal)
	}
}
