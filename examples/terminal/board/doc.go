// Package board draws President and CORE7 in a terminal and lets a player select an action. It receives only views and
// observations, so it cannot reveal hidden information and could run in a network client.
//
// The files of the two games mirror each other.
package board
