package serverlog

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/incident/serverlog/envelope"
)

// Coverage says what a server's log can show from its first line to its last one. A missing line is evidence only there.
type Coverage struct {
	Info     bool `json:"info"`     // it has raft's INFO lines: starts, roles, terms, members and answers
	Warnings bool `json:"warnings"` // it has raft's warnings, or a lower level: timeouts and lost quorums
	Leading  bool `json:"leading"`  // raft or the application logs when the server begins and ceases to lead
}

// knownProduct is an application whose defaults are known.
type knownProduct struct {
	setting  string // that turns raft's INFO lines on
	ownLevel bool   // raft has a level of its own, and the application says at any level who leads
	warns    bool   // raft's warnings are on by default, although it has its own level
}

// products are named as in appOf and lifecycleWordings.
var products = map[string]knownProduct{
	"":       {setting: `set raft's Config.LogLevel, or the level of its Logger, to INFO`},
	"consul": {setting: "start Consul with -log-level=info"},
	"nomad":  {setting: "start Nomad with -log-level=INFO"},
	"vault":  {setting: "start Vault with -log-level=info"},
	"rqlite": {setting: "start rqlited with -raft-log-level=INFO", ownLevel: true, warns: true},
	"weed":   {setting: "start SeaweedFS as weed -v=2", ownLevel: true},
}

// survey finds out what a log can show. The sample has the first and the last line of each kind, which is enough.
func (v *serverBuilder) survey() {
	app := v.app()
	for _, rec := range v.records {
		if app == "" && isLifecycle(rec.Kind) {
			w, _ := lifecycleWordingOf(rec.Line.Text)
			app = w.app
		}
	}
	v.product = products[app]

	hasRaft := v.product.ownLevel || slices.ContainsFunc(v.records, func(rec *lineRecord) bool { return !isForeign(rec.Kind) })
	v.Shows = v.coverageOf(v.records)
	v.lacksInfo = hasRaft && !v.Shows.Info
	v.surveyLevels()

	v.begins, v.ends = span(v.records)
	for _, s := range v.streams {
		if s.quietFor > 0 && !s.part {
			v.runsUntil = later(v.runsUntil, s.date(s.previous, 0).Add(s.quietFor))
		}
	}
	v.ends = later(v.ends, v.runsUntil)
}

func (v *serverBuilder) coverageOf(records []*lineRecord) Coverage {
	shows := Coverage{Warnings: v.product.warns}
	for _, rec := range records {
		level := v.raftLevelOf(&rec.Event)
		shows.Info = shows.Info || isInfo(level)
		shows.Warnings = shows.Warnings || shows.Info || level == "WARN"
		shows.Leading = shows.Leading || shows.Info || isLeaderNews(rec.Kind) || rec.Kind == Launched && v.product.ownLevel
	}
	return shows
}

// extend notes for how long a server goes on logging about other things, if it has a file to itself.
func (f *logFile) extend(last envelope.LastLine) {
	if len(f.streams) != 1 || f.direction() < 0 {
		return
	}

	for _, s := range f.streams {
		isSameProcess := last.Program == s.process.program
		if trial := *s; isSameProcess && s.form != envelope.NoTime {
			s.quietFor = trial.timeOfOther(last.Time).Sub(s.previous)
		}
	}
}

// stillRuns reports whether the server logs about other things after a time, and after its last line about raft.
func (v *serverBuilder) stillRuns(at time.Time) bool {
	return !at.Add(v.Clock.Offset).After(v.runsUntil)
}

// raftLevelOf returns a level of raft's logger that a line shows to be on, or nothing.
func (v *serverBuilder) raftLevelOf(e *Event) string {
	mayBeOfOthers := isForeign(e.Kind) || e.Kind == Other || e.Kind == Recovered // like the transport and the snapshot store
	switch {
	case mayBeOfOthers && v.product.ownLevel:
		return ""
	case mayBeOfOthers, e.Line.Level != "":
		return e.Line.Level
	case kindMeaningOf(e).traits&complaint == 0:
		return "INFO"
	}
	return sayIf(e.Err == "", "WARN")
}

// covers reports whether a time lies within the log. A healthy server logs nothing, so a log that has ended may just be quiet.
// But it may also have been copied earlier than the others.
func (v *serverBuilder) covers(at time.Time) bool {
	own := at.Add(v.Clock.Offset)
	return !own.After(v.ends) && !own.Before(v.begins)
}

// missingLevels returns a finding if some logs lack raft's INFO lines, wholly or in part.
func missingLevels(all []*serverBuilder) []Finding {
	var names, partly []string
	var setting string
	warns, leading := false, true
	for _, v := range all {
		if slices.ContainsFunc(v.levels, func(s levelSpan) bool { return s.hasRaft }) {
			partly = append(partly, v.Name)
		}
		if !v.lacksInfo {
			continue
		}

		names = append(names, v.Name)
		warns = warns || v.Shows.Warnings
		leading = leading && v.Shows.Leading
		if v.product != products[""] {
			setting = v.product.setting
		}
	}
	if names == nil && partly == nil {
		return nil
	}

	hidden := "who led"
	if leading {
		hidden = "terms and members"
	}
	whole := fmt.Sprintf(human.Pick(len(names), "The log of %s has", "The logs of %s have")+" no INFO%s lines of raft, which show %s. To get them, %s.",
		list(names), sayIf(!warns, " or WARN"), hidden, cmp.Or(setting, products[""].setting))
	part := fmt.Sprintf(human.Pick(len(partly), "A part of the log of %s has", "Parts of the logs of %s have")+
		" no INFO lines of raft. A restart may have changed the level.", list(partly))
	headline := strings.TrimSpace(sayIf(names != nil, whole) + " " + sayIf(partly != nil, part))

	f := newFinding(Notice, TopicLevels, headline, "", nil)
	f.Servers = slices.Concat(names, partly)
	return []Finding{f}
}
