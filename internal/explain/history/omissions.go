package history

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/omission"
)

// Omissions says which keys the check has not decided or not checked.
func (v CheckVerdict) Omissions() (all omission.List) {
	if v.Reason != "" {
		return omission.List{omitted(v.Result, "", v.Reason)}
	}

	for _, result := range []CheckResult{NotDecided, NotChecked} {
		keys := v.KeysWith(result)
		if len(keys) == 0 {
			continue
		}
		which := " for key " + human.Clip(keys[0].Key, commandMax)
		if more := len(keys) - 1; more > 0 {
			which += " and " + human.Count(more, "other key")
		}
		all = append(all, omitted(result, which, keys[0].Reason))
	}
	return all
}

// omitted words a result that is NotDecided or NotChecked.
func omitted(result CheckResult, keys, reason string) omission.Item {
	text := human.Clean("Linearizability is " + result.String() + keys + ": " + reason + ".")
	if result == NotChecked {
		return omission.Item{Kind: omission.Unchecked, Text: text}
	}
	return omission.Item{Kind: omission.Undecided, Text: text, Doubt: human.Clean("linearizability" + keys + ": " + reason)}
}

// KeysWith returns the keys that have a result.
func (v CheckVerdict) KeysWith(result CheckResult) []KeyVerdict {
	return slices.DeleteFunc(slices.Clone(v.Keys), func(k KeyVerdict) bool { return k.Result != result })
}

// Since returns the verdict on the responses from an event on. The check of a key ends at its first wrong response. So if that is
// earlier, the later ones are not checked.
func (v CheckVerdict) Since(event int) CheckVerdict {
	if v.Reason != "" {
		return v
	}

	v.Keys, v.Result = slices.Clone(v.Keys), Linearizable
	for i, k := range v.Keys {
		if k.Result == NotLinearizable && k.Offending != nil && k.Offending.to < event {
			v.Keys[i] = KeyVerdict{Key: k.Key, Calls: k.Calls, Result: NotChecked, Reason: "an earlier response is not linearizable"}
		}
		v.Result = max(v.Result, v.Keys[i].Result)
	}
	return v
}
