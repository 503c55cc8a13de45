// Package lesson reads a scenario as a lesson: pages of text, questions that the run answers, and tasks.
//
// A lesson has no format of its own. Its questions and tasks are comments in a scenario, and its answers are the
// conditions that the scenario expects. So each lesson is also a test.
package lesson
