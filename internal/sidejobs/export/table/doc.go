// Package table turns a run into tables, for people who query it with SQL.
//
// It defines the columns and computes the rows. An [Encoder] writes one table in one format. docs/formats/exports.md describes the tables.
//
// events.go, machines.go and runs.go have the columns, and csv.go has the encoder for CSV.
//
// # CSV
//
// A file follows RFC 4180. The first line has the names of the columns. NULL is an empty field. Times follow RFC 3339.
//
// A spreadsheet runs a field that begins with =, +, - or @ as a formula, even in quotes. So such a text gets an apostrophe in front.
// In many countries a spreadsheet splits lines at semicolons, so the same happens after each semicolon.
package table
