// Package random tries clusters with random options, clients and faults, and reports what breaks.
//
// A seed stands for a fixed amount of virtual time, which Run spends on many short trials. Each
// trial has its own cluster in its own process. It injects a few faults, heals them, and waits until
// the nodes agree again. Package knownbugs then says what broke, and why.
//
// A trial only uses commands of the scenario language, and writes them as a person would. So its
// commands are a scenario that is easy to shrink.
//
// Each trial uses only a few of all actions. This is swarm testing (Groce and others, ISSTA 2012):
// a fault that often triggers a known bug is missing in most trials, so it cannot hide other bugs.
// Some actions stage rare work, and others set traps for it: see trapOccasion. Chores mix an operator's
// requests into any trial: see Family.
// Trials do not learn from each other, so any split of the seeds gives the same result. TestMutants
// measures how soon they find a bug.
//
// If trials start from servers' files, a server without files stays down until the faults heal, and then starts empty.
//
// To add a fault, add an action to a family. Families lists them.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - run: the trials of one seed, and running them in parallel
//   - options: what a seed tries, and the options of its clusters
//   - trial: one cluster, with its random choices, its rounds of faults and its healing
//   - start: clusters that start from servers' files or from an invented history
//   - action: the families of faults and requests that a trial chooses from
//   - app: trials with a user's own FSM or service
//   - coverage: which states and moves were reached under which faults
package random
