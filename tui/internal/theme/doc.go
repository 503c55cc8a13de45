// Package theme has the colors and the signs of the screen. Styles are named after their
// meaning.
//
// No meaning depends on color alone: each one also has a sign or a word. The theme without
// colors only uses bold, faint, underlined and reverse text.
//
// The background and most text have the terminal's own colors. Bold is for the headline, the present, the names of nodes, and keys.
// Red and green are for signs, never for sentences. Each term has a color, which is the background of its committed entries.
//
// Each sign in marks.go has one meaning. Never write a second version for ASCII, because the screen is translated as a whole.
// Explain a new sign in tui/internal/dialog/help_glossary.go.
package theme
