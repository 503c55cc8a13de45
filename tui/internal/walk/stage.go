package walk

import (
	"raftscope/internal/scenario/lesson"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// ScreenState is a walk at the moment on the screen.
type ScreenState struct {
	Walk       *Walk       // nil if there is none
	View, Last replay.View // that moment, and the newest one
	End        bool        // the cursor follows the newest event
	Running    bool        // time advances by itself
	Playing    bool        // it does so to play what happened on a page
	AtHit      bool        // a breakpoint has stopped that playback
	Zoom       bool        // the page is hidden
}

// waiting returns the newest page of a lesson if it has played and is on the screen, else nil.
func (s ScreenState) waiting() *scenarioPage {
	w := s.Walk
	if !w.IsLesson() || w.open != w.at || w.ahead > 0 || s.Playing || s.AtHit || w.shown(s.View.Events()) != w.at-1 {
		return nil
	}
	return &w.pages[w.at-1]
}

// Question returns the question that is waiting for an answer, or nil.
func (s ScreenState) Question() *lesson.Question {
	if p := s.waiting(); p != nil {
		return p.Question
	}
	return nil
}

// Task returns the task that the learner is working on, or nil.
func (s ScreenState) Task() *lesson.Task {
	if p := s.waiting(); p != nil {
		return p.Task
	}
	return nil
}

// Behind reports whether the screen shows an earlier page than the newest one.
func (s ScreenState) Behind() bool { return s.Walk.shown(s.View.Events()) < s.Walk.open-1 }

// AtGoal reports whether the newest page shows the past moment at which its task was solved.
func (s ScreenState) AtGoal() bool {
	p := s.waiting()
	return p != nil && p.goal > 0 && p.goal == s.View.Events()
}

// Ended reports whether the last page of a lesson has played and is on the screen.
func (s ScreenState) Ended() bool { return s.waiting() != nil && s.Walk.Over() }

// OffersNext reports whether the lesson has ended, and the course has another one.
func (s ScreenState) OffersNext() bool { return s.Ended() && s.Walk.course.Next != nil }

// Reading reports whether a lesson shows only its own words. The explanation and what comes next
// would give its answers away, so they are for learners who look around or act.
func (s ScreenState) Reading() bool {
	w := s.Walk
	if !w.IsLesson() || len(w.pages) == 0 || w.reply.aside || s.Task() != nil {
		return false
	}
	events := s.View.Events()
	return w.busy || s.Playing || events == w.pages[w.shown(events)].moment()
}

// OnlyNodes reports whether the page that the learner reads is about nothing but the nodes.
func (s ScreenState) OnlyNodes() bool {
	return s.Reading() && s.Walk.pages[s.Walk.shown(s.View.Events())].show.Nodes
}

// HasOpened reports whether a machine is the subject of the lesson's page on the screen, and not one that the learner has opened.
func (s ScreenState) HasOpened(subject sm.ID) bool {
	w := s.Walk
	if !w.IsLesson() || len(w.pages) == 0 || w.IsOnStill() {
		return false
	}
	return w.busy || w.pages[w.shown(s.View.Events())].subject == subject
}

// CanSkip reports whether a lesson waits for something that the learner may skip at the present.
func (s ScreenState) CanSkip() bool {
	w := s.Walk
	return w.IsLesson() && !w.Over() && (s.Question() != nil || s.Task() != nil || s.waiting() != nil || w.stepwise)
}

// Skip returns the action that skips it.
func (s ScreenState) Skip() Action {
	switch {
	case s.Question() != nil:
		return SubmitAnswer{}
	case s.Task() != nil:
		return SkipTask{}
	}

	s.Walk.stepwise = false
	return BeginPage{}
}

// Confirm returns what to say after a learner's command whose effect is not visible yet. For others, it is empty.
func (s ScreenState) Confirm(cmd grammar.Command) string {
	switch cmd.(type) {
	case grammar.Fault, grammar.Elect, grammar.Clear, grammar.Release, grammar.Restart:
		if s.Walk.IsLesson() && !s.Walk.busy && !s.Running {
			return cmd.String() + ": you will see the effect when the clock runs"
		}
	}
	return ""
}
