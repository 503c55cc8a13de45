// Package explore searches for bugs in raft on all processors, and keeps what it finds in a folder.
//
// Package random runs the clusters of one seed, package knownbugs classifies their violations, and
// package shrink shortens the scenarios. This package hands out the seeds and adds up the results:
//
//	s, err := explore.Open(explore.Options{Dir: "results", Spec: explore.Spec{Seed: 1}, Length: time.Hour})
//	if err != nil {
//		return err
//	}
//	defer s.Close()
//	err = s.Run(ctx)
//	summary := s.Summary()
//
// The results do not depend on the order in which workers finish. A seed's result depends only on
// the Spec. Counts are added once per seed, in the order of the seeds. Everything else is a union
// or a minimum, so it does no harm to repeat a seed that was interrupted. Only a scenario can
// depend on a stop, because its shrinking continues from the best version so far.
//
// The folder looks like this:
//
//	explore.json         the state: options, finished seeds, counts and coverage
//	new-NAME.txt         the best scenario of a class that no known bug explains
//	known/NAME.txt       the best scenario of a known bug, which is only partly shrunk
//	work/NAME-S-T.txt    the scenario of trial T of seed S, as it was found or as a stop left it
//	work/NAME-S-T.short  the same after shrinking
//
// Each file is replaced atomically. The state is written after the files that it refers to.
package explore
