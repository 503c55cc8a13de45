package replay

import "raftscope/sm/catalog"

// backupsMax is how many restored backups a timeline keeps.
const backupsMax = 256

// undoneOn returns the snapshot of a backup that has taken the entry at an index out of a node's data, or
// out of any node's if n is nil. Its index covers the entry, but its contents are older. undoneOn returns
// nil if there is no such snapshot after the event since.
func (v View) undoneOn(n *node, index uint64, since uint32) *Machine {
	for _, m := range items(&v.t.backups) {
		if m.born <= since || m.born >= v.n || n != nil && m.life.node != n {
			continue
		}
		s := MachineView{m, v.n}
		if s.Number(catalog.AttrBackup) < index && index < s.Number(catalog.AttrIndex) && s.tookEffect() {
			return m
		}
	}
	return nil
}

// UndoneByBackup reports whether a user has restored a backup that lacks an entry.
func (v View) UndoneByBackup(entry *Machine) bool {
	return entry != nil && entry.key != nil && v.undoneOn(nil, entry.key.Index, entry.born) != nil
}
