package record_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"raftscope/engine/record"
	"raftscope/internal/testing/disktest"
)

// get starts a request. The function that it returns waits for the response.
func (s *solo) get(ctx context.Context, query string) func() *httptest.ResponseRecorder {
	w, done := httptest.NewRecorder(), make(chan struct{})
	go func() {
		defer close(done)
		s.ServeHTTP(w, httptest.NewRequestWithContext(ctx, "GET", "/debug/raft"+query, nil))
	}()
	synctest.Wait()
	return func() *httptest.ResponseRecorder {
		<-done
		return w
	}
}

func TestHTTPServesMemoryWhileTheDiskHangs(t *testing.T) {
	withSolo(t, record.Options{}, func(t *testing.T, s *solo) {
		s.disk.Set(disktest.Fault{Hang: true})
		defer s.disk.Set(disktest.Fault{})
		s.sleep(9 * time.Second)
		s.Mark("now")
		w := s.get(t.Context(), "")()
		s.want(s.marks(w.Body.Bytes()), "10 now")
		s.want(w.Header().Get("Content-Disposition"), "attachment; filename=n1.rsc")
		s.want(w.Header().Get("Content-Length"), fmt.Sprint(w.Body.Len()))

		stats := s.Stats()
		s.want(s.get(t.Context(), "?status")().Body.String(),
			"on: true",
			"path: n1.rsc",
			fmt.Sprintf("written: %d bytes", stats.Written),
			fmt.Sprintf("backlog: %d bytes", stats.Backlog),
			"dropped: 0 operations",
			fmt.Sprintf("memory: %d bytes, 10s", stats.Memory),
			"error: write n1.rsc: the disk does not respond")
	})
}

func TestHTTPSecondsCanExceedTheWindow(t *testing.T) {
	withSolo(t, record.Options{Window: 5 * time.Second}, func(t *testing.T, s *solo) {
		s.Mark("too early")
		response := s.get(t.Context(), "?seconds=30")
		s.Mark("first")
		s.sleep(30*time.Second - time.Millisecond)
		s.Mark("last")
		s.want(s.marks(response().Body.Bytes()), "1 first, 30 last")
	})
}

func TestHTTPSecondsSwitchesOn(t *testing.T) {
	withSolo(t, record.Options{Off: true}, func(t *testing.T, s *solo) {
		w := s.get(t.Context(), "")()
		s.want(fmt.Sprint(w.Code, " ", w.Body), "404 nothing has been recorded: add ?seconds=30 to record now")

		short, long := s.get(t.Context(), "?seconds=1"), s.get(t.Context(), "?seconds=3")
		s.Mark("both")
		s.want(s.marks(short().Body.Bytes()), "1 both")
		s.Mark("one")
		s.want(s.marks(long().Body.Bytes()), "1 both, 2 one")
		if s.IsOn() {
			t.Error("it stays on")
		}

		response := s.get(t.Context(), "?seconds=1")
		s.On()
		if response(); !s.IsOn() {
			t.Error("the download has undone On")
		}
	})
}

func TestHTTPEndsEarly(t *testing.T) {
	withSolo(t, record.Options{}, func(t *testing.T, s *solo) {
		ctx, cancel := context.WithCancel(t.Context())
		canceled, closed := s.get(ctx, "?seconds=60"), s.get(t.Context(), "?seconds=60")
		start := time.Now()
		s.want(fmt.Sprint(s.get(ctx, "")().Code, s.get(ctx, "?status")().Code), "429 200")
		cancel()
		canceled()
		s.want(fmt.Sprint(s.get(t.Context(), "")().Code), "200")
		s.Mark("end")
		s.check(s.Close())
		s.want(s.marks(closed().Body.Bytes()), "1 end")
		s.want(time.Since(start).String(), "0s")
	})
}

// stuckClient reads nothing, so each write waits for its deadline.
type stuckClient struct {
	http.ResponseWriter
	deadline time.Time
}

func (c *stuckClient) SetWriteDeadline(t time.Time) error {
	c.deadline = t
	return nil
}

func (c *stuckClient) Write([]byte) (int, error) {
	time.Sleep(time.Until(c.deadline))
	return 0, os.ErrDeadlineExceeded
}

func TestHTTPGivesUpOnAStuckClient(t *testing.T) {
	withSolo(t, record.Options{}, func(t *testing.T, s *solo) {
		for query, want := range map[string]string{"": "2m0s", "?seconds=10": "2m10s"} {
			start := time.Now()
			s.ServeHTTP(&stuckClient{ResponseWriter: httptest.NewRecorder()}, httptest.NewRequest("GET", "/"+query, nil))
			s.want(time.Since(start).String(), want)
		}
	})
}

func TestHTTPRefuses(t *testing.T) {
	withSolo(t, record.Options{}, func(t *testing.T, s *solo) {
		for _, seconds := range []string{"", "0", "-1", "1.5", "3601", "99999999999999999999"} {
			w := s.get(t.Context(), "?seconds="+seconds)()
			s.want(fmt.Sprint(w.Code, " ", w.Body), "400 seconds: expected a whole number from 1 to 3600")
		}
		w := httptest.NewRecorder()
		s.ServeHTTP(w, httptest.NewRequest("POST", "/", nil))
		s.want(fmt.Sprint(w.Code, " ", w.Body), "405 expected GET")
	})
}
