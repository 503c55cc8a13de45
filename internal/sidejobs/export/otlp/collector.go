package otlp

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/url"
	"time"

	"github.com/klauspost/compress/gzip"

	"raftscope/internal/base/awake"
	"raftscope/internal/base/human"
)

const (
	// timeout limits one request with its whole answer. It is the default in OpenTelemetry's specification.
	timeout = 10 * time.Second
	// patience is how long a batch is retried.
	patience = time.Minute
	// attemptsMax is how often a batch is sent.
	attemptsMax = 6
	// firstBackoff is the longest pause after the first attempt. It doubles with each further one.
	firstBackoff = time.Second
)

// Client sends batches to one collector. It is not safe for concurrent use. Its errors are one line, and contain no credentials.
type Client struct {
	url       *url.URL
	headers   http.Header
	secrets   secretList
	transport *http.Transport
	zip       *gzip.Writer
	answered  bool // the address has answered in HTTP
	receipt   Receipt
}

// NewClient returns a client for an http or https address. It adds /v1/traces if that has no path. It does not connect yet.
func NewClient(address string, headers http.Header) (*Client, error) {
	u, err := parseAddress(address)
	if err != nil {
		return nil, err
	}
	c := &Client{url: u, headers: http.Header{"User-Agent": {"raftscope"}}, secrets: secretsOf(u, headers), zip: gzip.NewWriter(nil),
		transport: &http.Transport{MaxResponseHeaderBytes: headersMax, Protocols: &http.Protocols{}}}
	c.transport.Protocols.SetHTTP1(true) // HTTP/2 keeps a connection after a timeout, so a retry would use the dead one again
	if u.User != nil {
		password, _ := u.User.Password()
		(&http.Request{Header: c.headers}).SetBasicAuth(u.User.Username(), password)
	}
	maps.Copy(c.headers, headers)
	c.headers.Set("Content-Type", protobufType)
	c.headers.Set("Content-Encoding", "gzip")
	return c, nil
}

// String returns the scheme, host and port. The rest of an address may contain credentials, even its path.
func (c *Client) String() string { return (&url.URL{Scheme: c.url.Scheme, Host: c.url.Host}).String() }

// Receipt returns what the collector has confirmed so far. A batch that failed may have arrived too.
func (c *Client) Receipt() Receipt { return c.receipt }

// Close closes the connection.
func (c *Client) Close() { c.transport.CloseIdleConnections() }

// Send delivers a batch in protobuf, and retries as OTLP specifies. It returns within 70 s. If the collector only rejects some spans,
// that is no error, see [Client.Receipt].
func (c *Client) Send(ctx context.Context, batch Batch) error {
	var body bytes.Buffer // a new one, because the transport may still read the previous one
	c.zip.Reset(&body)
	c.zip.Write(batch.Body) // Close returns its error
	if err := c.zip.Close(); err != nil {
		return err
	}
	left := patience
	for attempt := 1; ; attempt++ {
		began := time.Now()
		got, failed := c.post(ctx, body.Bytes())
		left -= min(time.Since(began), timeout) // any more was a pause of this process
		if failed == nil {
			c.receipt.add(batch.Spans, got)
			return nil
		}
		backoff := firstBackoff << (attempt - 1)
		pause := max(failed.retryAfter, backoff/2+rand.N(backoff/2))
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case !failed.temporary:
			return failed
		case failed.retryAfter > patience:
			return fmt.Errorf("%w, and asks to wait %s", failed, failed.retryAfter.Round(time.Second))
		case attempt == attemptsMax || pause > left:
			return fmt.Errorf("%w, after %s", failed, human.Plural(attempt, "attempt"))
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(pause):
			left -= pause
		}
	}
}

// post makes one attempt. It uses the transport directly, because an http.Client follows redirects and puts the URL into errors.
func (c *Client) post(ctx context.Context, body []byte) (partialSuccess, *sendError) {
	ctx, cancel := awake.WithTimeout(ctx, timeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, c.url.String(), bytes.NewReader(body))
	if err != nil {
		return partialSuccess{}, &sendError{what: "the address is invalid"}
	}
	request.Header = c.headers
	response, err := c.transport.RoundTrip(request)
	if err != nil {
		return partialSuccess{}, c.transportError(err)
	}
	defer response.Body.Close()
	got, failed := c.read(response)
	c.answered = true
	return got, failed
}

// Receipt says what the collector has confirmed.
type Receipt struct {
	Delivered int    // spans that it accepted
	Rejected  int    // spans that it rejected from batches that it accepted in part
	Message   string // its first reason for that, or else its first warning; safe to print
}

// String returns a sentence without its period, like "Delivered 12 spans".
func (r Receipt) String() string {
	delivered := "Delivered " + human.Plural(r.Delivered, "span")
	if r.Rejected == 0 {
		return delivered
	}
	return fmt.Sprintf("%s, but the collector rejected %d more (%s)", delivered, r.Rejected, cmp.Or(r.Message, "it gave no reason"))
}

func (r *Receipt) add(spans int, got partialSuccess) {
	rejected := int(min(max(got.rejected, 0), int64(spans)))
	if r.Message == "" || r.Rejected == 0 && rejected > 0 {
		r.Message = got.message
	}
	r.Delivered += spans - rejected
	r.Rejected += rejected
}
