package demo

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	mathrand "math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"time"
)

// member has the addresses of a server, as in cluster.json.
type member struct{ Raft, HTTP string }

// setUp returns the members in dir's cluster.json. At the first start, it picks their ports and creates their certificates.
func setUp(dir string) (map[string]member, error) {
	path := filepath.Join(dir, "cluster.json")
	members := map[string]member{}
	if text, err := os.ReadFile(path); !errors.Is(err, fs.ErrNotExist) {
		if err == nil {
			err = json.Unmarshal(text, &members)
		}
		if err != nil {
			return nil, fmt.Errorf("read %s: %w", path, err)
		}
		if len(members) < 3 {
			return nil, fmt.Errorf("%s has %d servers, expected at least 3", path, len(members))
		}
		return members, nil
	}

	ids := []string{"n1", "n2", "n3"}
	free, err := freeAddresses(2 * len(ids))
	if err != nil {
		return nil, err
	}
	for i, id := range ids {
		members[id] = member{HTTP: free[i], Raft: free[len(ids)+i]}
		if err := os.MkdirAll(filepath.Join(dir, id), 0o700); err != nil {
			return nil, err
		}
	}
	if err := writeCertificates(dir, ids); err != nil {
		return nil, err
	}
	text, err := json.MarshalIndent(members, "", "\t")
	if err != nil {
		return nil, err
	}
	return members, os.WriteFile(path, append(text, '\n'), 0o600)
}

// freeAddresses returns n addresses on loopback with consecutive ports. These are below 32768, where the system does not pick
// ports by itself. So no outgoing connection takes the port of a server while it is down.
func freeAddresses(n int) (free []string, err error) {
	for range 100 {
		first := 10_001 + 10*mathrand.IntN(2000)
		for free = nil; len(free) < n; {
			var l net.Listener
			if l, err = net.Listen("tcp", fmt.Sprint("127.0.0.1:", first+len(free))); err != nil {
				break
			}
			free = append(free, l.Addr().String())
			l.Close()
		}
		if err == nil {
			return free, nil
		}
	}
	return nil, fmt.Errorf("find %d free ports: %w", n, err)
}

// writeCertificates writes ca.pem, and cert.pem and key.pem for each server. The authority's key is not kept.
func writeCertificates(dir string, ids []string) error {
	template := func(name string) *x509.Certificate {
		now := time.Now()
		return &x509.Certificate{Subject: pkix.Name{CommonName: name}, NotBefore: now.Add(-time.Hour), NotAfter: now.AddDate(1, 0, 0)}
	}
	ca := template("kv example")
	ca.IsCA, ca.BasicConstraintsValid, ca.KeyUsage = true, true, x509.KeyUsageCertSign
	_, caKey, err := ed25519.GenerateKey(nil)
	if err != nil {
		return err
	}
	sign := func(path string, cert *x509.Certificate, key ed25519.PrivateKey) error {
		der, err := x509.CreateCertificate(rand.Reader, cert, ca, key.Public(), caKey)
		if err != nil {
			return err
		}
		return writePEM(path, "CERTIFICATE", der)
	}

	for _, id := range ids {
		cert := template(id)
		cert.IPAddresses = []net.IP{net.IPv4(127, 0, 0, 1)}
		cert.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth}
		_, key, err := ed25519.GenerateKey(nil)
		if err != nil {
			return err
		}
		der, err := x509.MarshalPKCS8PrivateKey(key)
		if err != nil {
			return err
		}
		err = errors.Join(sign(filepath.Join(dir, id, "cert.pem"), cert, key), writePEM(filepath.Join(dir, id, "key.pem"), "PRIVATE KEY", der))
		if err != nil {
			return err
		}
	}
	return sign(filepath.Join(dir, "ca.pem"), ca, caKey)
}

func writePEM(path, kind string, der []byte) error {
	return os.WriteFile(path, pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der}), 0o600)
}
