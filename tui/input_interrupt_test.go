package tui

import "testing"

func TestInterruptOnFilesAsksAboutNotes(t *testing.T) {
	src := recordingSource(t, recordedTruncation(t))
	src.Files = filesSource(incidentFiles()).Files
	c := newCockpit(t, src, 120, 36)
	c.command("note elm")

	c.keys("2", "ctrl+c").shows("Your notes are not saved")
}

// The keys wait for a search. They were not typed as an answer to the question that ctrl+c opens.
func TestInterruptDropsWaitingKeys(t *testing.T) {
	c := seven(t, 80, 24)
	c.command("crash n1")

	c.press("/", `"`, "z", "z", `"`, "enter", "d", "ctrl+c")
	c.settle()
	if c.quitting() {
		t.Error("a waiting key has discarded the run")
	}
}
