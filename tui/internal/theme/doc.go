// Package theme has the colors and the signs of the screen. Styles are named after their
// meaning.
//
// No meaning depends on color alone: each one also has a sign or a word. The theme without
// colors only uses bold, faint, underlined and reverse text.
package theme
