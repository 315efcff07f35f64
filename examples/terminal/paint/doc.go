// Package paint provides game-independent terminal drawing: text styles, cards and page layout. It measures Thai text
// correctly and supports terminals without color or Unicode.
package paint
