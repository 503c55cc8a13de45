//go:build slow

package lint

import (
	"go/ast"
	"go/constant"
	"go/types"
	"reflect"
	"slices"
	"testing"

	"golang.org/x/tools/go/packages"

	"raftscope/replay/grammar"
)

// coveredSets returns the sets that code can claim to cover. All come from the declarations, so a new member needs no entry here.
func coveredSets(t *testing.T, all []*packages.Package) memberSets {
	in := func(dir string) *packages.Package {
		i := slices.IndexFunc(all, func(p *packages.Package) bool { return p.PkgPath == "raftscope/"+dir })
		if i < 0 {
			t.Fatalf("there is no package %s", dir)
		}
		return all[i]
	}
	catalog, language, facts := in("sm/catalog"), in("replay/grammar"), in("internal/explain/facts")

	// Each trait of kinds is a set with the name of its constant, like diskKind.
	sets := kindsByTrait(t, catalog)

	sets["faultVerb"] = constantsNextTo(t, language, "Hold")                 // what a fault does to an operation
	sets["diskState"] = constantsNextTo(t, language, "DiskFull")             // a lasting state of a disk
	sets["recordedFault"] = constantsNextTo(t, catalog, "FaultHeld")         // how an event says that
	sets["listedFault"] = constantsNextTo(t, in("replay/faultlist"), "Once") // how a fault acts
	sets["absence"] = constantsNextTo(t, facts, "Present")                   // why a peer does not answer
	sets["lackCause"] = constantsNextTo(t, facts, "NoLack")                  // why a follower gets no entries

	for _, verb := range grammar.Verbs() {
		switch verb.Class {
		case grammar.FaultClass:
			command := typeOfExample(t, language, verb)
			sets.add("faultCommand", command)
			if verb.Lasts {
				sets.add("lastingFault", command)
			}
		case grammar.RepairClass:
			sets.add("repairCommand", typeOfExample(t, language, verb))
		}
	}
	// The verb corrupt has two types of command, and its example shows the other one.
	sets.add("faultCommand", typeOfCommand(language, grammar.CorruptRaft{}))
	return sets
}

func (s memberSets) add(set string, member types.Object) {
	if !slices.Contains(s[set], member) {
		s[set] = append(s[set], member)
	}
}

// kindsByTrait reads the table of kinds.
func kindsByTrait(t *testing.T, catalog *packages.Package) memberSets {
	bitsOf := func(value constant.Value) uint64 {
		bits, _ := constant.Uint64Val(value)
		return bits
	}
	table := declarationOf(t, catalog, "kindTable").Specs[0].(*ast.ValueSpec).Values[0].(*ast.CompositeLit)

	sets := memberSets{}
	for _, trait := range constantsNextTo(t, catalog, "simulatedKind") {
		for _, row := range table.Elts {
			fields := row.(*ast.CompositeLit).Elts
			kind, traits := fields[0].(*ast.Ident), catalog.TypesInfo.Types[fields[1]].Value
			if bitsOf(traits)&bitsOf(trait.(*types.Const).Val()) != 0 {
				sets.add(trait.Name(), catalog.TypesInfo.Uses[kind])
			}
		}
	}
	return sets
}

// constantsNextTo returns all constants of the block that declares one of them.
func constantsNextTo(t *testing.T, p *packages.Package, name string) (all []types.Object) {
	for _, spec := range declarationOf(t, p, name).Specs {
		for _, declared := range spec.(*ast.ValueSpec).Names {
			all = append(all, p.TypesInfo.Defs[declared])
		}
	}
	return all
}

// declarationOf returns the block that declares a constant or a variable of a package.
func declarationOf(t *testing.T, p *packages.Package, name string) *ast.GenDecl {
	if object := p.Types.Scope().Lookup(name); object != nil {
		for _, f := range p.Syntax {
			for _, d := range f.Decls {
				if block, ok := d.(*ast.GenDecl); ok && d.Pos() <= object.Pos() && object.Pos() < d.End() {
					return block
				}
			}
		}
	}
	t.Fatalf("%s has no constant or variable %s", p.PkgPath, name)
	return nil
}

// typeOfExample returns the type of the command that ends a verb's example.
func typeOfExample(t *testing.T, language *packages.Package, verb grammar.Verb) types.Object {
	commands, err := grammar.ParseLine(1, verb.Example)
	if err != nil || len(commands) == 0 {
		t.Fatalf("the example of %s has %d commands: %v", verb.Name, len(commands), err)
	}
	return typeOfCommand(language, grammar.Plain(commands[len(commands)-1]))
}

func typeOfCommand(language *packages.Package, c grammar.Command) types.Object {
	return language.Types.Scope().Lookup(reflect.TypeOf(c).Name())
}
