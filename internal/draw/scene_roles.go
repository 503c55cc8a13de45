package draw

import (
	"fmt"
	"image/color"
)

// Role says what a color means. The theme decides how it looks.
type Role uint8

const (
	None Role = iota // not drawn
	Paper
	Ink
	Soft    // less important texts
	Rule    // axes and their lines
	Band    // the background of rows that belong together
	Edge    // of boxes that wait, and lines from causes to effects
	Disk    // a disk at work
	OnDisk  // text on Disk
	Compute // a node computes or applies
	OnCompute
	Network // a message on its way
	OnWait  // text in a box that waits
	Bad
	Good
	Client
	Gone // behind what was removed
	tints
)

// Each term has one of eight colors. Neighbors differ in lightness, so they also differ in gray.
const (
	terms = 8
	lines = tints + terms
	pales = lines + terms
	roles = pales + terms
)

// Tint returns the background for what belongs to a term.
func Tint(term uint64) Role { return tints + Role((term+terms-1)%terms) }

// Strong returns the color of a term for lines.
func Strong(term uint64) Role { return Tint(term) - tints + lines }

// Pale returns a weak Tint, for entries that are not committed.
func Pale(term uint64) Role { return Tint(term) - tints + pales }

// Theme is a set of colors.
type Theme uint8

const (
	// Auto is light or dark, as the reader prefers. Only an SVG can be both, so a PNG is light.
	Auto Theme = iota
	Light
	Dark
	Gray
)

// Themes are the names of the themes.
var Themes = [...]string{Auto: "auto", Light: "light", Dark: "dark", Gray: "gray"}

func (t Theme) String() string { return Themes[t] }

type themePalette [roles]uint32 // 0xRRGGBB

// The colors of Light and Dark. A test checks their contrast.
var palettes = [...]themePalette{
	Light: withPale(themePalette{
		Paper: 0xffffff, Ink: 0x1a1f26, Soft: 0x525c69, Rule: 0xd5dae1, Band: 0xf3f5f8, Edge: 0x818f9f,
		Disk: 0x1f4e79, OnDisk: 0xffffff, Compute: 0xc77d00, OnCompute: 0x1a1f26, Network: 0x4a8a5f, OnWait: 0x49525e,
		Bad: 0xb3261e, Good: 0x197545, Client: 0x7b3fa0, Gone: 0xf6dcd9,
		tints: 0xa8d1e8, 0xfde0a0, 0xcdb4e4, 0xd3f0d2, 0xf2a9ba, 0xf0efcf, 0xa3bfea, 0xfadcc0,
		lines: 0x3b88b0, 0xc68800, 0x8a55b5, 0x2e9150, 0xc7476f, 0x85853c, 0x3e66b0, 0xc46a1e,
	}),
	Dark: withPale(themePalette{
		Paper: 0x12161c, Ink: 0xe8ecf1, Soft: 0x9aa5b3, Rule: 0x2c343f, Band: 0x1a2029, Edge: 0x5f6b7a,
		Disk: 0x6ea6e8, OnDisk: 0x0b1420, Compute: 0xffcf7d, OnCompute: 0x1a1400, Network: 0x6fcf97, OnWait: 0xb8c2ce,
		Bad: 0xff7a70, Good: 0x5fd38d, Client: 0xd3a6f2, Gone: 0x3d2224,
		tints: 0x193a4d, 0x60470d, 0x41295e, 0x235535, 0x5c2036, 0x4d4d25, 0x21365e, 0x713f19,
		lines: 0x8ecae6, 0xffb703, 0xc792ea, 0x80ed99, 0xff8fab, 0xd4d4aa, 0x8fb3f5, 0xffb27a,
	}),
}

// withPale adds the pale tints: 40% tint and 60% paper.
func withPale(p themePalette) themePalette {
	for i := range Role(terms) {
		for shift := 0; shift < 24; shift += 8 {
			tint, paper := p[tints+i]>>shift&0xff, p[Paper]>>shift&0xff
			p[pales+i] |= (4*tint + 6*paper) / 10 << shift
		}
	}
	return p
}

// color returns a role's color in a theme.
func (t Theme) color(r Role) color.NRGBA {
	from := t
	if t == Auto || t == Gray {
		from = Light
	}
	x := palettes[from][r]
	c := color.NRGBA{uint8(x >> 16), uint8(x >> 8), uint8(x), 255}
	if t == Gray {
		y := color.GrayModel.Convert(c).(color.Gray).Y
		return color.NRGBA{y, y, y, 255}
	}
	return c
}

// Hex returns a role's color for SVG and CSS: #1a1f26.
func (t Theme) Hex(r Role) string {
	c := t.color(r)
	return fmt.Sprintf("#%02x%02x%02x", c.R, c.G, c.B)
}
