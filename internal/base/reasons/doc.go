// Package reasons says with values why an invariant is broken, or why a message is lost. Code decides by these values, so
// a new wording cannot change a verdict.
//
// Some reasons only reach a recording as text. Those texts are file format, like the ones in package sm/catalog, and only recorded.go,
// members.go and kill.go parse them. They are not in that package because its names are promised to other programs.
package reasons
