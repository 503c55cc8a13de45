// Kv is a replicated key-value server on hashicorp/raft that records itself for raftscope.
//
//	kv                          start three servers on this computer
//	kv demo                     start them, cause trouble, and open the recordings
//	kv serve -dir DIR -id ID    run one server
//
// server.go has the lines that record. Package internal/demo starts the processes and causes the trouble.
package main

import (
	"context"
	"errors"
	"flag"
	"log"
	"os"
	"os/signal"
	"syscall"

	"raftscope/examples/kv/internal/demo"
)

func main() {
	log.SetFlags(0)
	log.SetPrefix("kv: ")
	if err := run(os.Args[1:]); err != nil && !errors.Is(err, context.Canceled) {
		log.Fatal(err)
	}
}

func run(args []string) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if len(args) == 0 || args[0] != "serve" {
		return demo.Run(ctx, args)
	}

	var o options
	flags := flag.NewFlagSet("kv serve", flag.ExitOnError)
	flags.StringVar(&o.dir, "dir", ".", "the `directory` with cluster.json and the certificates")
	flags.StringVar(&o.id, "id", "n1", "this server's `ID` in cluster.json")
	flags.BoolVar(&o.details, "details", false, "also record keys, and how long writes wait in raft's queue")
	launched := flags.Bool("launched", false, "stop when standard input ends")
	flags.Parse(args[1:])
	if *launched {
		ctx = demo.UntilLauncherEnds(ctx)
	}
	return serve(ctx, o)
}
