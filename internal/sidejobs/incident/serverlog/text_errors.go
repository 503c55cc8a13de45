package serverlog

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"raftscope/internal/base/human"
)

// maxGist is how many characters of an error a headline has.
const maxGist = 160

// rootError returns an error without the operations that wrap it: "connection refused", "remote error: tls: internal error".
func rootError(err string) string {
	cause := err
	for part, rest, ok := strings.Cut(err, ": "); ok; part, rest, ok = strings.Cut(rest, ": ") {
		if isOperation(part) && strings.ContainsFunc(rest, unicode.IsLetter) {
			cause = rest
		}
	}
	if strings.Count(cause, `"`)%2 == 1 { // gRPC quotes the error that it wraps
		cause = strings.TrimSuffix(cause, `"`)
	}
	return human.Clip(strings.TrimSuffix(cause, "."), maxGist)
}

// isOperation reports whether a part of an error only says what failed, as those of the packages net and os do.
func isOperation(part string) bool {
	switch verb, _, _ := strings.Cut(part, " "); verb {
	case "dial", "connect", "connectex", "getsockopt", "lookup", "read", "write", "open", "sync", "mkdir", "rename", "panic":
		return true
	}
	return strings.HasPrefix(part, "failed to ")
}

// rootErrorOf remembers its result, because many rules ask for it.
func rootErrorOf(e *Event) string {
	if e.gist == "" && e.words == "" && e.Err != "" {
		e.gist = rootError(e.Err)
	}
	return e.gist
}

// withError returns the end of a sentence about a failure.
func withError(e *Event) string {
	if e == nil || e.Err == "" {
		return "."
	}
	if cause := rootError(e.Err); strings.HasSuffix(cause, "…") {
		return ": " + cause
	}
	return ": " + rootError(e.Err) + "."
}

// withErrors is withError for a sentence that counts failures. It does not claim the most frequent error for all of them.
func withErrors(failed eventList) string {
	common := failed.commonError()
	differs := func(e *Event) bool {
		if e.Err == "" {
			return e.Thinned && strings.HasSuffix(e.Line.Text, differing)
		}
		return withoutDigits(rootErrorOf(e)) != withoutDigits(rootErrorOf(common))
	}
	if common != nil && slices.ContainsFunc(failed, differs) {
		return ", most often with this error" + withError(common)
	}
	return withError(common)
}

// fullErrors quotes the errors of some lines, unless a text has them in full. A screen cuts the lines themselves.
func fullErrors(lines eventList, text string) string {
	groups := lines.where(func(e *Event) bool { return e.Err != "" && e.Kind != LogMismatch && e.Reason != Exited }).commonest(rootErrorOf)
	var quotes []string
	for _, same := range groups {
		if !strings.Contains(text, same[0].Err) {
			quotes = append(quotes, "“"+same[0].Err+"”")
		}
	}
	return sayIf(quotes != nil, human.Pick(len(quotes), "An example of the error is ", "Some lines have the errors ")+list(quotes)+".")
}

// requestsIn names the requests that failed: "AppendEntries and heartbeats".
func requestsIn(failed eventList) string {
	return list(failed.ofKind(RequestFailed).names(func(e *Event) string { return requestNames[e.Reason] }))
}

var requestNames = map[Reason]string{Heartbeat: "heartbeats", Append: "AppendEntries", Vote: "vote requests", Snapshot: "snapshots"}

// peersIn lists the peers of some lines. A line that is cut off can lack its peer.
func peersIn(lines eventList) string { return cmp.Or(list(lines.names(peerOf)), "another server") }

func writersIn(lines eventList) string { return list(lines.names(writerOf)) }

// diagnosis says what the most frequent error of some requests means. It is empty if the error has many possible causes.
func diagnosis(failed eventList) string {
	common := failed.commonError()
	if common == nil {
		return ""
	}
	cause := rootErrorOf(common)
	failed = failed.where(func(e *Event) bool { return rootErrorOf(e) == cause })
	callers, peers, n := writersIn(failed), peersIn(failed), max(1, len(failed.names(peerOf)))
	has := func(words ...string) bool { return hasAny(common.Err, words) }
	switch {
	case has("remote error") && has("certificate"): // an alert from the other side
		return fmt.Sprintf("%s %s the certificate of %s.", peers, human.Pick(n, "refuses", "refuse"), callers)
	case has("x509: "):
		return fmt.Sprintf("%s cannot verify the certificate of %s.", callers, peers)
	case has("tls: "):
		return "The other side may not be ready, or the certificates or the TLS settings may be wrong."
	case has("no such host"):
		return fmt.Sprintf(human.Pick(n, "The name of %s does not resolve.", "The names of %s do not resolve."), peers)
	case has("connection refused", "actively refused"):
		return fmt.Sprintf("Nothing listened at the address of %s, or a firewall refused the connection.", peers)
	case has("no route to host", "network is unreachable"):
		return fmt.Sprintf("The address of %s could not be reached, and may be out of date.", peers)
	}
	return ""
}

// attemptOf returns a message without its values: "failed to append to logs".
func attemptOf(e *Event) string {
	message, _, _ := strings.Cut(e.Line.Text, ": ")
	if toKey, _, ok := strings.Cut(message, "="); ok && strings.Contains(toKey, " ") {
		message = toKey[:strings.LastIndexByte(toKey, ' ')]
	}
	return strings.TrimSpace(strings.Replace(message, "Failed", "failed", 1))
}

// textOfLine returns a message with its error, or else with its values, as a sentence.
func textOfLine(e *Event) string {
	if e.Err != "" {
		return attemptOf(e) + withError(e)
	}
	return strings.TrimSuffix(e.Line.Text, ".") + "."
}

func quoteOf(e *Event) string { return human.Clip(textOfLine(e), maxGist) }

// likeThis qualifies one quotation for several lines, whose values can differ.
func likeThis(same eventList) string { return sayIf(same.lines() > 1, " like this") }

// messageOf is quoteOf without the values of a message that has a Kind.
func messageOf(e *Event) string {
	if e.Err == "" && e.Kind != Other && !isAlarm(e.Kind) && strings.Contains(e.Line.Text, "=") {
		return human.Clip(attemptOf(e), maxGist)
	}
	return quoteOf(e)
}
