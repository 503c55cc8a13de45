// Package early seeds the runtime before the other packages are initialized.
//
// A type assertion that misses its cache draws a random number, and fills the cache at one draw in
// 1024 (runtime, iface.go). Packages use fmt while they are initialized, so one process in 200 would
// begin with other caches. It would then draw fewer numbers, and its selects could go another way.
//
// Of the packages whose imports are initialized, Go takes the first by name (the language
// specification, "Program initialization"). So this one comes before sync and syscall, and before
// all that need them. It must not import anything but unsafe.
package early
