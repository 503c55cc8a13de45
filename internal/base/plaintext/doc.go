// Package plaintext reads text however an editor, a shell or a web page has saved it.
//
// It works in two steps. [NewReader] and [Decode] undo the encoding and the line ends, which never changes what a line says.
// [Tidy] then removes the differences that people cannot see. A parser leaves that step out where bytes count, as in quotes:
//
//	for lines := bufio.NewScanner(plaintext.NewReader(file)); lines.Scan(); {
//		parse(plaintext.Tidy(lines.Bytes()))
//	}
//
// Neither step copies ASCII with Unix line ends.
package plaintext
