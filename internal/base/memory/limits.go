package memory

import (
	"cmp"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
)

// tightest compares all limits. Only Linux has the files for most of them.
func (c computer) tightest(cluster int) Limit {
	process := strconv.Itoa(cluster)
	resident, _ := c.kib("proc/"+process+"/status", "VmRSS:")
	used := c.heap.used + max(resident, c.clusters)
	// The kernel counts checkpoints and /dev/shm too, both here and for a cgroup.
	all := []Limit{{"the default limit of " + Size(assumed), used, assumed - used}}
	if left, ok := c.kib("proc/meminfo", "MemAvailable:"); ok {
		all[0] = Limit{"this computer", used, left}
	} else if c.available != none {
		all[0] = Limit{"this computer", used, c.available}
	}
	if left := c.cgroupLeft(); left != none {
		all = append(all, Limit{"its container (cgroup)", used, left})
	}
	if c.goLimit != none {
		used := c.heap.used + cmp.Or(c.children("self"), c.clusters)
		all = append(all, Limit{"GOMEMLIMIT", used, c.goLimit - used})
	}
	all = append(all, c.rlimits("self", c.heap)...)
	all = append(all, c.rlimits(process, heapUsage{used: resident})...)
	return slices.MinFunc(all, func(a, b Limit) int { return cmp.Compare(a.spare(), b.spare()) })
}

// rlimits returns the resource limits of a process. They count what is mapped, and Go never unmaps its heap.
func (c computer) rlimits(process string, h heapUsage) (all []Limit) {
	for _, r := range []struct {
		name, limit, mapped string
		step                int64 // what the next growth of the heap and a few new threads may map
	}{
		{"ulimit -v", "Max address space", "VmSize:", 208 << 20},
		{"ulimit -d", "Max data size", "VmData:", 36 << 20},
	} {
		if limit, ok := c.number("proc/"+process+"/limits", r.limit); ok {
			mapped, _ := c.kib("proc/"+process+"/status", r.mapped)
			all = append(all, Limit{r.name, h.used, max(0, limit-mapped-r.step) + h.idle})
		}
	}
	return all
}

// cgroupFiles are the names in a version of cgroups.
type cgroupFiles struct {
	mount, used, cachePrefix string
	limits                   []string
}

var (
	cgroup1 = cgroupFiles{"sys/fs/cgroup/memory", "memory.usage_in_bytes", "total_", []string{"memory.limit_in_bytes"}}
	// Above memory.high, the kernel kills nothing, but it throttles the group until the screen freezes.
	cgroup2 = cgroupFiles{"sys/fs/cgroup", "memory.current", "", []string{"memory.max", "memory.high"}}
)

// cgroupLeft returns how much more the cgroup of this process and those above it allow, or none.
func (c computer) cgroupLeft() int64 {
	left := int64(none)
	for line := range strings.Lines(c.text("proc/self/cgroup")) { // ID:CONTROLLERS:PATH, see cgroups(7)
		_, line, _ = strings.Cut(strings.TrimSpace(line), ":")
		controllers, group, _ := strings.Cut(line, ":")
		files := cgroup2
		if slices.Contains(strings.Split(controllers, ","), "memory") {
			files = cgroup1
		} else if controllers != "" {
			continue
		}
		// A container may have its own group at the mount point, whatever its path is.
		for group = path.Join("/", group); ; group = path.Dir(group) {
			if left = min(left, c.leftIn(path.Join(files.mount, group), files)); group == "/" {
				break
			}
		}
	}
	return left
}

func (c computer) leftIn(group string, files cgroupFiles) int64 {
	limit := int64(none)
	for _, name := range files.limits {
		if bytes, ok := c.number(path.Join(group, name), ""); ok {
			limit = min(limit, bytes)
		}
	}
	if limit >= none/2 { // version 1 has a huge number for no limit
		return none
	}
	used, _ := c.number(path.Join(group, files.used), "")
	for _, cache := range []string{"active_file ", "inactive_file "} { // the kernel drops these pages if it needs room
		bytes, _ := c.number(path.Join(group, "memory.stat"), files.cachePrefix+cache)
		used -= bytes
	}
	return limit - used
}

func (c computer) resident(process string) int64 {
	own, _ := c.kib("proc/"+process+"/smaps_rollup", "Pss:")
	return own + c.children(process)
}

// children returns the resident memory of the processes that a process has started. Checkpoints are among them.
func (c computer) children(process string) (bytes int64) {
	lists, _ := fs.Glob(c.root, "proc/"+process+"/task/*/children")
	for _, list := range lists {
		for child := range strings.FieldsSeq(c.text(list)) {
			bytes += c.resident(child)
		}
	}
	return bytes
}

// text returns the content of a file, or nothing.
func (c computer) text(name string) string {
	text, _ := fs.ReadFile(c.root, name)
	return string(text)
}

// number returns the number after a label at the beginning of a line. Words like "unlimited" count as missing.
func (c computer) number(name, label string) (n int64, ok bool) {
	_, after, _ := strings.Cut("\n"+c.text(name), "\n"+label)
	_, err := fmt.Sscan(after, &n)
	return n, err == nil
}

func (c computer) kib(name, label string) (bytes int64, ok bool) {
	n, ok := c.number(name, label)
	return n << 10, ok
}
