package otlp

import (
	"cmp"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"unicode"

	"raftscope/internal/base/human"
)

// usualPath is where OTLP/HTTP takes spans.
const usualPath = "/v1/traces"

// parseAddress returns where to send. Its errors never quote the address, which may contain a password.
func parseAddress(address string) (*url.URL, error) {
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Hostname() == "" {
		return nil, errors.New("invalid address of a collector, expected one like http://localhost:4318")
	}
	if u.Path == "" || u.Path == "/" {
		u.Path = usualPath
	}
	return u, nil
}

// HeadersFrom returns the headers that OpenTelemetry's environment variables ask for. They look like key1=value1,key2=value2, with
// percent-encoded values. Its errors never quote them.
func HeadersFrom(getenv func(string) string) (http.Header, error) {
	name := "OTEL_EXPORTER_OTLP_TRACES_HEADERS"
	if getenv(name) == "" {
		name = "OTEL_EXPORTER_OTLP_HEADERS"
	}
	headers := http.Header{}
	for i, pair := range strings.Split(getenv(name), ",") {
		if strings.TrimSpace(pair) == "" {
			continue
		}
		key, value, found := strings.Cut(pair, "=")
		key = strings.TrimSpace(key)
		value, err := url.PathUnescape(strings.TrimSpace(value))
		if !found || err != nil || !isToken(key) || strings.ContainsFunc(value, unicode.IsControl) {
			return nil, fmt.Errorf("%s: header %d is invalid, expected NAME=VALUE like Authorization=Bearer%%20TOKEN", name, i+1)
		}
		headers.Add(key, value)
	}
	return headers, nil
}

// isToken reports whether s can be the name of a header (RFC 9110, section 5.6.2).
func isToken(s string) bool {
	return s != "" && !strings.ContainsFunc(s, func(r rune) bool {
		return r <= ' ' || r > '~' || strings.ContainsRune(`"(),/:;<=>?@[\]{}`, r)
	})
}

// secretList are the texts that no message may contain, longest first. Servers like to quote the credentials that they refuse.
type secretList []string

func secretsOf(u *url.URL, headers http.Header) secretList {
	password, _ := u.User.Password()
	all := secretList{u.User.Username(), password, u.RawQuery}
	if u.Path != usualPath {
		all = append(all, strings.Trim(u.Path, "/"), strings.Trim(u.EscapedPath(), "/"))
	}
	if u.User != nil {
		all = append(all, base64.StdEncoding.EncodeToString([]byte(u.User.Username()+":"+password)))
	}
	for _, values := range u.Query() {
		all = append(all, values...)
	}
	for _, values := range headers {
		for _, value := range values {
			_, token, _ := strings.Cut(value, " ") // after a scheme like Bearer
			all = append(all, value, token)
		}
	}
	// Something as short as the tenant "1" is no secret, and hiding it would garble every number.
	all = slices.DeleteFunc(all, func(s string) bool { return len(s) < 4 })
	slices.SortFunc(all, func(a, b string) int { return cmp.Compare(len(b), len(a)) })
	return all
}

// quote makes a text from the collector safe to print: one short line without secrets.
func (all secretList) quote(s string) string {
	const quoteMax = 200
	s = human.Clean(s)
	for _, secret := range all {
		s = strings.ReplaceAll(s, secret, "***")
	}
	return human.Clip(strings.TrimSpace(s), quoteMax)
}
