package grammar

import (
	"reflect"
	"strings"
)

// Waits reports whether a command only lets time pass.
func Waits(c Command) bool { return VerbOf(c).Class == WaitClass }

// Acts reports whether a command changes what the cluster does. Commands that wait, look, note or
// set breakpoints do not.
func Acts(c Command) bool {
	class := VerbOf(c).Class
	return class != SetupClass && !class.Passive()
}

// AboutBreakpoints reports whether a command changes the list of breakpoints.
func AboutBreakpoints(c Command) bool { return VerbOf(c).Class == BreakpointClass }

// Undoes reports whether a command ends a fault or a client.
func Undoes(c Command) bool {
	disk, _ := c.(Disk)
	return disk.State == DiskHeal || is[ClientStop](c) || VerbOf(c).Class == RepairClass
}

// WithoutWait returns a command without its option wait, which is its field Wait. It returns nil if that is not set.
func WithoutWait(c Command) Command {
	given := reflect.ValueOf(c)
	if wait := fieldOf(given, "Wait"); !wait.IsValid() || !wait.Bool() {
		return nil
	}
	without := reflect.New(given.Type()).Elem()
	without.Set(given)
	fieldOf(without, "Wait").SetBool(false)
	return without.Interface().(Command)
}

// fieldOf returns a field of a command, or the zero Value. FieldByName would make a map for a missing
// field, which draws a random number in the cluster's process.
func fieldOf(command reflect.Value, name string) reflect.Value {
	if command.Kind() == reflect.Struct {
		for i := range command.NumField() {
			if command.Type().Field(i).Name == name {
				return command.Field(i)
			}
		}
	}
	return reflect.Value{}
}

// FilesRead returns the paths of the files that commands read.
func FilesRead(all []Command) (paths []string) {
	for _, c := range all {
		if forge, ok := Plain(c).(Forge); ok && forge.From != "" {
			paths = append(paths, forge.From)
		}
	}
	return paths
}

// EventText returns a command as a run records it. An abrupt stop and a cluster with retransmit=off or the switches of
// storedOptions have the text that earlier releases gave them, so that their runs repeat exactly.
func EventText(c Command) string {
	switch c := c.(type) {
	case Stop:
		c.Abrupt = false
		return c.String()
	case Cluster:
		return strings.Replace(c.WithoutSwitches().String(), " "+retransmitOption+"=off", "", 1)
	}
	return c.String()
}

// Recorded parses a command as a run has recorded it. It returns nil if this version does not know it.
func Recorded(text string) Command {
	all, err := ParseRecorded(text)
	if err != nil || len(all) != 1 {
		return nil
	}
	return all[0]
}
