// Package timeline draws the whole run in one line, the second row of the screen. It says who
// led when, what failed, and where the moment on the screen is.
//
//	0 s ····n3 ━━━━━◆━━━━✗····n1 ━━● 3.32 s
package timeline
