package pane

// ProseWidth is the largest width of a line of prose. Longer ones are hard to read.
const ProseWidth = 76
