package theme

// The colors are readable on common dark and light backgrounds: text has a contrast of at least
// 4.5:1, bars and signs at least 3:1. See TestContrast.

// The background of a selected row.
const (
	darkPick  = "#2b3b52"
	lightPick = "#e8f0fa"
)

var darkLooks = [stylesEnd]look{
	Soft: {fg: "#9ca7b6"}, Line: {fg: "#454f5d"}, Pale: {fg: "#3b4654"},
	Disk: {fg: "#5aa2ea"}, CPU: {fg: "#ffcf7d"}, Net: {fg: "#6fcf97"},
	Bad: {fg: "#ff7a70"}, Good: {fg: "#5fd38d"}, Past: {fg: "#1a1400", bg: "#ffb454"}, Found: {underline: true},
	Term1: {fg: "#8ecae6"}, Term2: {fg: "#ffb703"}, Term3: {fg: "#c792ea"}, Term4: {fg: "#80ed99"}, Term5: {fg: "#ff8fab"}, Term6: {fg: "#d4d4aa"},
	Box1: {fg: "#e8ecf1", bg: "#1d3f52"}, Box2: {fg: "#e8ecf1", bg: "#5f4a17"}, Box3: {fg: "#e8ecf1", bg: "#44305f"},
	Box4: {fg: "#e8ecf1", bg: "#2c6b43"}, Box5: {fg: "#e8ecf1", bg: "#5c2036"}, Box6: {fg: "#e8ecf1", bg: "#5f5f2e"},
	Same: {fg: "#9ca7b6", bg: "#232c38"},
}

var lightLooks = [stylesEnd]look{
	Soft: {fg: "#525c69"}, Line: {fg: "#b9c1cb"}, Pale: {fg: "#c3ccd7"},
	Disk: {fg: "#1f5fa8"}, CPU: {fg: "#b36b00"}, Net: {fg: "#2f7d4c"},
	Bad: {fg: "#b3261e"}, Good: {fg: "#1b7f4b"}, Past: {fg: "#ffffff", bg: "#a65b00"}, Found: {underline: true},
	Term1: {fg: "#1f6f99"}, Term2: {fg: "#8f6200"}, Term3: {fg: "#7b3fa0"}, Term4: {fg: "#197a47"}, Term5: {fg: "#a81e55"}, Term6: {fg: "#5c5c2e"},
	Box1: {fg: "#1a1f26", bg: "#aed6ec"}, Box2: {fg: "#1a1f26", bg: "#fde0a0"}, Box3: {fg: "#1a1f26", bg: "#cdb4e4"},
	Box4: {fg: "#1a1f26", bg: "#d3f0d2"}, Box5: {fg: "#1a1f26", bg: "#f2a9ba"}, Box6: {fg: "#1a1f26", bg: "#f0efcf"},
	Same: {fg: "#525c69", bg: "#eceff3"},
}

var plainLooks = [stylesEnd]look{
	Line: {faint: true}, Pale: {faint: true}, Past: {reverse: true}, Found: {underline: true},
}
