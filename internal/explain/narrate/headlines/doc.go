// Package headlines says where a machine stands at a moment. Of returns the most important thing, such as
// what a write is waiting for. Explain adds why, and what must happen next. Awaited returns the operations.
package headlines
