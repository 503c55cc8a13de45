package keyframe

import "raftscope/sm"

// Liveness is all that the liveness rules remember, as long as none of them is broken. Unlike the state of the safety rules, it is
// small, and only a timeline can derive it.
type Liveness struct {
	CalmSince sm.Time `json:"calm_since"`       // the end of the last disturbance
	CalmSeq   uint64  `json:"calm_seq"`         // the event that began it
	Unread    bool    `json:"unread,omitempty"` // a fault could not be read
	Forged    bool    `json:"forged,omitempty"` // a user has written the files of a node
	NextCheck sm.Time `json:"next_check"`       // the first one after the newest event
}
