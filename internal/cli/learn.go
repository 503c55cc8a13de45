package cli

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/scenario/lesson"
	"raftscope/tui"
)

func newLearn(s streams) *cobra.Command {
	var look cockpitFlags
	var check, handout, force bool
	var pictures string
	c := &cobra.Command{
		Use:   "learn [flags] [LESSON | COURSE]",
		Short: "Take a course on raft: answer questions and solve tasks",
		Long: "Take a course on raft. Each lesson asks what you expect, and a real cluster shows\n" +
			"what happens. Then you get a task.\n\n" +
			"Without an argument, the command lists the lessons and your progress. LESSON is\n" +
			"the name or number of a lesson, or a file. COURSE is a file with a name on each\n" +
			"line. docs/reference/lessons.md explains how to write both.\n\n" +
			"With --check, the exit status is 0 if each recording solves all tasks, and 1 if not.",
		Example: "  raftscope learn\n" +
			"  raftscope learn figure8\n" +
			"  raftscope learn --handout figure8 > figure8.md\n" +
			"  raftscope learn --check figure8 figure8.rsc",
		Args: func(c *cobra.Command, args []string) error {
			switch {
			case check && handout:
				return misusef("got --check and --handout, expected one of them")
			case !handout && pictures != "":
				return misusef("--pictures needs --handout")
			case check:
				return argCount(2, -1, "a LESSON and at least one RECORDING")(c, args)
			case handout:
				return argCount(1, 1, "one LESSON")(c, args)
			}
			return argCount(0, 1, "a LESSON, a COURSE, or nothing")(c, args)
		},
		RunE: func(c *cobra.Command, args []string) error {
			if err := look.check(); err != nil {
				return misuse(err)
			}
			allow := func(reads ...*outsideFiles) error {
				term, _ := s.terminal("")
				if check || handout {
					term = nil
				}
				return s.askAboutOutside(c.Context(), term, reads...)
			}
			if check || handout {
				warnUnused(c, "without the cockpit", lookFlags...)
			}
			if pictures == "" {
				warnUnused(c, "without --pictures DIR", "force")
			}
			all, at, err := s.findCourse(c.Context(), args, func(r *outsideFiles) error { return allow(r) })
			if err != nil {
				return err
			}
			var reads []*outsideFiles
			for _, l := range all.Lessons {
				reads = append(reads, outsideFilesOf(c.Context(), l.File))
			}
			if err := allow(reads...); err != nil {
				return err
			}
			return withCleanup(c, s, func() error {
				switch {
				case (check || handout) && at == noLesson:
					return fmt.Errorf("%s is a course, expected one of its lessons", args[0])
				case check:
					return checkClass(c.Context(), s, all.Lessons[at], args[1:])
				case handout:
					return printHandout(c.Context(), s.out, all.Lessons[at], pictures, force)
				}
				return learn(c.Context(), s, look, all, at, args)
			})
		},
		ValidArgsFunction: completeLesson,
	}
	look.add(c)
	c.Flags().BoolVar(&check, "check", false, "check homework: the arguments are a LESSON and RECORDINGs")
	c.Flags().BoolVar(&handout, "handout", false, "print the LESSON as Markdown, with the answers at the end")
	c.Flags().StringVar(&pictures, "pictures", "", "draw the handout's logs as SVG files into `DIR`, not as text")
	c.Flags().BoolVar(&force, "force", false, "overwrite the files of --pictures")
	return c
}

// learn shows a course from a lesson on, or its list. Without a terminal, it prints the list.
func learn(ctx context.Context, s streams, look cockpitFlags, all *lesson.Course, at int, args []string) error {
	p, err := s.newCockpit(look, "raftscope learn --handout "+input.Words(args...))
	switch {
	case err == nil && at == noLesson:
		err = p.showCourse(ctx, all)
	case err == nil:
		_, err = p.showLessons(ctx, all, at, lesson.Result{})
	case at == noLesson:
		progress, problem := readProgress()
		if problem != nil {
			say(s.err, "%s", human.OneLine(problem))
		}
		_, err = fmt.Fprint(s.out, tui.NewCourseList(all, progress, nil, 0))
	}
	return err
}

// showCourse shows the list of lessons and the chosen lessons in turn, until the learner quits the list.
func (p *cockpit) showCourse(ctx context.Context, all *lesson.Course) error {
	for at := 0; ; {
		progress, problem := readProgress()
		list := tui.NewCourseList(all, progress, problem, at)
		err := p.show(ctx, tui.Source{Name: "learn", Cover: list})
		chosen, from, ok := list.Chosen()
		if err != nil || !ok {
			return err
		}
		if at, err = p.showLessons(ctx, all, chosen, from); err != nil {
			return err
		}
	}
}

// showLessons shows a lesson, and the next ones as long as the learner asks for them. It returns the last one.
func (p *cockpit) showLessons(ctx context.Context, all *lesson.Course, at int, from lesson.Result) (last int, err error) {
	for ; ; at, from = at+1, (lesson.Result{}) {
		l, next := all.Lessons[at], false
		place := tui.Course{Number: at + 1, Of: len(all.Lessons), From: from}
		place.Learned = func(r lesson.Result) error { return saveProgress(l, r) }
		if place.Number < place.Of {
			place.Next = func() { next = true }
		}
		run := liveRun{cluster: l.File.Cluster, lesson: l, course: place, name: l.Name}
		if err := p.showLive(ctx, run); err != nil || !next {
			return at, err
		}
	}
}

// completeLesson completes the names of lessons, or else of files.
func completeLesson(_ *cobra.Command, args []string, word string) (found []string, _ cobra.ShellCompDirective) {
	if all, err := shippedCourse(); err == nil && len(args) == 0 {
		for _, l := range all.Lessons {
			if strings.HasPrefix(l.Name, word) {
				found = append(found, cobra.CompletionWithDesc(l.Name, l.Title))
			}
		}
	}
	return found, cobra.ShellCompDirectiveDefault
}
