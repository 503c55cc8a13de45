// Package nameless creates temporary files that even a killed process does not leave behind.
package nameless
