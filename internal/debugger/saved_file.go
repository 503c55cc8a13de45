package debugger

import "os"

// savedRecording is the newest recording that a branch was saved as.
type savedRecording struct {
	path   string
	events int
}

// rememberRecordings tells the branches about their new files. A file is the recording of only one branch.
func (d *Debugger) rememberRecordings(all []branchSave) {
	for _, s := range all {
		if s.savedScenario {
			continue
		}

		for _, b := range d.branches {
			if b.savedRecording.path == s.path {
				b.savedRecording = savedRecording{}
			}
		}
		s.branch.savedRecording = savedRecording{s.path, s.events}
	}
}

// File returns a file into which the whole branch was recorded or saved, or "" if there is none. It only serves to name the run,
// because it does not read the file: see CheckFiles.
func (b *Branch) File() string {
	var path string
	switch {
	case b.report.Recorded():
		path = b.report.Recording
	case b.savedRecording.events == b.Run().Events():
		path = b.savedRecording.path
	}

	if _, err := os.Stat(path); err != nil {
		return ""
	}
	return path
}
