package golden

import (
	"regexp"
	"strings"
	"testing"
)

// Parts returns the text of a page with its generated parts written anew. A part begins with a line like
// "<!-- keys ARGUMENTS -->", and ends with a code block or with a line like "<!-- end of keys -->". Parts
// with other markers stay as they are.
func Parts(t testing.TB, text string, markers []string, generate func(marker, args string) (string, error)) string {
	t.Helper()
	part := regexp.MustCompile("(?ms)^(<!-- (" + strings.Join(markers, "|") + ")\\b([^\n]*) -->\n)(.*?)^(```|<!-- end of \\w+ -->)$")
	return part.ReplaceAllStringFunc(text, func(old string) string {
		m := part.FindStringSubmatch(old)
		content, err := generate(m[2], m[3])
		if err != nil {
			t.Errorf("%s%v", m[1], err)
			return old
		}
		return m[1] + content + m[5]
	})
}
