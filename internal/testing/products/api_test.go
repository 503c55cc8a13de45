//go:build linux && slow

package products

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"time"
)

// The clients ignore the proxy of the environment. The quick one gives up on a write that waits for a quorum.
var (
	quickClient   = &http.Client{Transport: &http.Transport{}, Timeout: 2 * time.Second}
	patientClient = &http.Client{Transport: &http.Transport{}, Timeout: patience}
)

type object map[string]any

// call sends a request to the server's HTTP API. Request and response are JSON, and either can be nil.
func (s *server) call(method, path string, request, response any) error {
	return s.callWith(quickClient, method, path, request, response)
}

func (s *server) callWith(client *http.Client, method, path string, request, response any) error {
	var body bytes.Buffer
	if request != nil {
		if err := json.NewEncoder(&body).Encode(request); err != nil {
			return err
		}
	}
	url := fmt.Sprintf("http://%s:%d%s/%s", s.host, s.cluster.product.port, s.cluster.product.prefix, path)
	r, err := http.NewRequest(method, url, &body)
	if err != nil {
		return err
	}
	if s.cluster.token != "" {
		r.Header.Set("Authorization", "Bearer "+s.cluster.token)
	}

	answer, err := client.Do(r)
	if err != nil {
		return err
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	switch {
	case err != nil:
		return err
	case answer.StatusCode >= http.StatusMultipleChoices:
		return fmt.Errorf("%s %s: %s: %s", method, url, answer.Status, bytes.TrimSpace(text))
	case response == nil:
		return nil
	}
	return json.Unmarshal(text, response)
}

// A raftConfiguration is the list of members, which Nomad, Vault and Consul return in the same form.
type raftConfiguration struct {
	Servers []struct{ Voter bool }
}

func (c raftConfiguration) voters() int {
	count := 0
	for _, s := range c.Servers {
		if s.Voter {
			count++
		}
	}
	return count
}
