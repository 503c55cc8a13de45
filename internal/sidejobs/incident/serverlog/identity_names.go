package serverlog

import (
	"cmp"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"raftscope/internal/base/nodename"
	"raftscope/internal/stores/archive"
)

// vague matches the names of files and folders that say nothing about which server they belong to.
var vague = regexp.MustCompile(`(?i)^(\d*|\.+|[/\\]|logs?|var|tmp|data|server|agent|raft|consul|nomad|vault|rqlited?|-|standard input|std(in|out|err)|out(put)?|syslog|messages|journal|current)$`)

// wishedNames returns for each log the name that the user, its host, its file or its folder gives it.
// That is empty if none of them tells it from the other logs.
func wishedNames(logs []*serverBuilder) []string {
	names := make([]string, len(logs))
	for _, nameOf := range []func(*serverBuilder) string{givenName, hostName, hostAndApp, fileName, folderName} {
		offers := make([]string, len(logs))
		for i, v := range logs {
			offers[i] = nameOf(v)
		}
		for i, name := range offers {
			unique := slices.Index(offers, name) == i && !slices.Contains(offers[i+1:], name)
			if names[i] == "" && unique && !slices.Contains(names, name) {
				names[i] = name
			}
		}
	}
	return names
}

func givenName(v *serverBuilder) string { return v.given }

func hostName(v *serverBuilder) string {
	for _, s := range slices.Backward(v.streams) {
		if s.host == "" || s.part {
			continue
		}
		host := filepath.Base(stemOf(s.host)) // grep puts the name of a file there
		return cmp.Or(shortHost(host), host)
	}
	return ""
}

func hostAndApp(v *serverBuilder) string {
	if hostName(v) == "" || v.app() == "" {
		return ""
	}
	return hostName(v) + "-" + v.app()
}

func fileName(v *serverBuilder) string {
	if name := filepath.Base(stemOf(v.Files[len(v.Files)-1])); !vague.MatchString(name) {
		return name
	}
	return ""
}

func folderName(v *serverBuilder) string {
	dir := filepath.Dir(v.Files[len(v.Files)-1])
	for range 3 {
		if name := archive.Stem(filepath.Base(dir)); !vague.MatchString(name) {
			return name
		}
		dir = filepath.Dir(dir)
	}
	return ""
}

// giveNames names all servers. The first ones have logs, and wishes.
func giveNames(all []*serverBuilder, wishes []string, known []KnownServer) {
	// A single file is often named after the problem. Next to s2 and s3, s1 is the better name.
	if len(wishes) == 1 && known == nil && hostName(all[0]) == "" && namedLikePeer(all[0], all) {
		wishes = nil
	}
	var taken []string
	// An ID can be cloned and an address reused, so neither gives a log the name of another one.
	barred := func(i int) []string {
		if i >= len(wishes) {
			return taken
		}
		return slices.Concat(taken, wishes[:i], wishes[i+1:])
	}
	for _, nameOf := range []func(i int, v *serverBuilder) string{
		func(_ int, v *serverBuilder) string { return v.given },
		func(i int, v *serverBuilder) string {
			isBorrowed := v.clone != nil && v.clone.id == v.ID
			return knownName(known, barred(i), func(k KnownServer) bool { return k.ID != "" && k.ID == v.ID && !isBorrowed })
		},
		func(i int, v *serverBuilder) string {
			return knownName(known, barred(i), func(k KnownServer) bool {
				return k.Address != "" && k.Address == v.Address && (k.ID == "" || v.ID == "")
			})
		},
		func(i int, _ *serverBuilder) string {
			if i < len(wishes) {
				return wishes[i]
			}
			return ""
		},
		func(_ int, v *serverBuilder) string { return ownName(v, all) },
	} {
		for i, v := range all {
			if name := nameOf(i, v); v.Name == "" && name != "" {
				v.Name = nodename.Make(name, taken)
				taken = append(taken, v.Name)
			}
		}
	}
}

// namedLikePeer reports whether the own name of a server is a word, and that of another server except for its number.
func namedLikePeer(v *serverBuilder, all []*serverBuilder) bool {
	stem := withoutDigits(ownName(v, all))
	return strings.ContainsFunc(stem, unicode.IsLetter) && cmp.Or(v.ID, v.Address) != "" &&
		slices.ContainsFunc(all, func(other *serverBuilder) bool { return other != v && withoutDigits(ownName(other, all)) == stem })
}

func knownName(known []KnownServer, taken []string, is func(KnownServer) bool) string {
	for _, k := range known {
		if k.Name != "" && is(k) && !slices.Contains(taken, k.Name) {
			return k.Name
		}
	}
	return ""
}

// uuid matches the IDs that Consul, Nomad and Vault generate.
var uuid = regexp.MustCompile(`^[0-9a-f]{8}-[0-9a-f]{4}-`)

// ownName makes a name from a server's ID or address.
func ownName(v *serverBuilder, all []*serverBuilder) string {
	address := cmp.Or(v.Address, v.ID)
	shares := func(part func(string) string) bool {
		return slices.ContainsFunc(all, func(other *serverBuilder) bool { return other != v && part(other.Address) == part(address) })
	}
	switch {
	case v.clone != nil && v.Address != "":
		return v.Address
	case v.ID != "" && hostOf(v.ID) == v.ID && !uuid.MatchString(v.ID):
		return v.ID
	case (v.Address != "" || hostOf(v.ID) != v.ID) && shortHost(address) != "" && !shares(shortHost):
		return shortHost(address)
	case uuid.MatchString(v.ID):
		short, _, _ := strings.Cut(v.ID, "-")
		return short
	case address == "":
		return "server"
	case shares(hostOf):
		return address
	}
	return hostOf(address)
}
