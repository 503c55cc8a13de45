package oracle

import "strings"

// EndOf returns the command that ends a fault, or "" if there is none or the fault ends by itself.
func EndOf(command string) string {
	verb, object := verbAndObject(command)
	isOnOneOperation := strings.Contains(object, "#")
	switch {
	case isOnOneOperation && verb == "hold":
		return "release all"
	case isOnOneOperation, strings.Contains(command, " for="):
		return ""
	case hitsOperations.MatchString(command):
		return "clear all"
	}

	switch verb {
	case "cut":
		return "heal" + strings.TrimPrefix(command, verb)
	case "crash", "stop":
		return "restart " + object
	case "freeze":
		return "thaw " + object
	case "disk":
		return "disk " + object + " heal"
	case "timeouts":
		return "timeouts " + object + " x1"
	case "bandwidth":
		return command[:strings.LastIndex(command, " ")] + " none"
	}
	return ""
}
