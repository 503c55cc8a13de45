// Package plaintext reads text however an editor, a shell or a web page has saved it.
//
// It works in two steps. [NewReader] and [Decode] undo a BOM, UTF-16 and CR LF, which never changes what a line says.
// [Tidy] then removes the differences that people cannot see. A parser leaves that step out where bytes count, as in quotes:
//
//	for lines := bufio.NewScanner(plaintext.NewReader(file)); lines.Scan(); {
//		parse(plaintext.Tidy(lines.Bytes()))
//	}
//
// No other encoding is converted. So each reader must refuse it with [Check], or use [CheckHead] and count the lines that [IsDamaged] finds.
package plaintext
