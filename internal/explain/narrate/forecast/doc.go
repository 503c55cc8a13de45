// Package forecast says what will happen next if nobody does anything.
package forecast
