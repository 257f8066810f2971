package guardian

import (
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"
)

type apiKey struct {
	text string
	// scope identifies the project and the configs that the key permits, and survives a rotation of the key.
	// Keys of older nodes do not encode it, so their hash stands in until a node reports it.
	scope string
}

var (
	apiKeyPattern = regexp.MustCompile(`^[!-~]+$`)
	scopePattern  = regexp.MustCompile(`^cfg_([0-9a-f]{12})`)
)

// loadAPIKey never quotes an invalid key, which may be another secret.
func loadAPIKey(o Options) (*apiKey, error) {
	text := o.APIKey
	if text == "" {
		data, err := os.ReadFile(o.APIKeyFile)
		if err != nil {
			return nil, fmt.Errorf("cannot read the API key: %w", err)
		}
		text = string(data)
	}
	text = strings.TrimSpace(text)
	if strings.HasPrefix(text, "cgt_") {
		return nil, errors.New("got an API token, which is for cg. Use a project's API key, which starts with cfg_")
	}
	if !apiKeyPattern.MatchString(text) {
		return nil, errors.New("the API key is empty or has invalid characters. It must be one word that starts with cfg_")
	}
	if match := scopePattern.FindStringSubmatch(text); match != nil {
		return &apiKey{text: text, scope: match[1]}, nil
	}
	return &apiKey{text: text, scope: hashOf(text)}, nil
}

func hashOf(text string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(text))) }

func loadTLS(o Options) (*tls.Config, error) {
	config := &tls.Config{}
	if o.CAFile != "" {
		data, err := os.ReadFile(o.CAFile)
		if err != nil {
			return nil, fmt.Errorf("cannot read CAFile (CG_CA): %w", err)
		}
		config.RootCAs = x509.NewCertPool()
		if !config.RootCAs.AppendCertsFromPEM(data) {
			return nil, fmt.Errorf("CAFile (CG_CA) %s has no certificate in PEM format", o.CAFile)
		}
	}
	if o.CertKeyFile != "" {
		certificate, err := tls.LoadX509KeyPair(o.CertFile, o.CertKeyFile)
		if err != nil {
			return nil, fmt.Errorf("cannot load CertFile and CertKeyFile (CG_CERT, CG_CERT_KEY): %w", err)
		}
		config.Certificates = []tls.Certificate{certificate}
	}
	return config, nil
}
