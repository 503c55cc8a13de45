//go:build linux && slow

package products

// A product says how to run the servers of one program.
type product struct {
	name      string   // also the name of the program
	arguments []string // the path of the configuration follows them
	port      int      // of the HTTP API

	configure func(s *server, peers []string) string
	role      func(*server) (role, error)
	voters    func(*server) (int, error)
	write     func(s *server, key string) error

	// Only products with a seal have these.
	initialize func(*server) error
	unseal     func(*server) error
}

// A role is what a server says about itself.
type role int

const (
	leaderless role = iota
	follower
	leader
)

var products = []product{
	{
		name: "vault", arguments: []string{"server", "-config"}, port: 8200,
		configure: configureVault, role: vaultRole, voters: vaultVoters, write: writeToVault,
		initialize: initializeVault, unseal: unsealVault,
	},
	{
		name: "nomad", arguments: []string{"agent", "-config"}, port: 4646,
		configure: configureNomad, role: agentRole, voters: agentVoters, write: writeToNomad,
	},
	{
		name: "consul", arguments: []string{"agent", "-config-file"}, port: 8500,
		configure: configureConsul, role: agentRole, voters: agentVoters, write: writeToConsul,
	},
}
