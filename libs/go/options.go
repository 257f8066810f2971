package guardian

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"config-guardian.invalid/guardian/internal/overrides"
)

// Options configures [Connect]. An empty field is read from the environment variable in parentheses.
type Options struct {
	// URLs lists the nodes, or a load balancer (CG_URL, separated by commas). Required.
	URLs []string
	// APIKey is the project's API key (CG_API_KEY). It or APIKeyFile is required.
	APIKey string
	// APIKeyFile holds the API key, and is read again when a node rejects it (CG_API_KEY_FILE).
	APIKeyFile string
	// App names the service (CG_APP). Required.
	App string
	// Instance names this instance of the service (CG_INSTANCE). The default is the host name.
	Instance string
	// Group is a zone or build that rollouts judge separately (CG_GROUP).
	Group string
	// Keys limits the client to these configs, at most 200. The default is the whole project.
	Keys []string
	// CacheFile stores the values, so that the service can start while no node is reachable.
	CacheFile string
	// FallbackFile holds a saved response of GET /v1/read (CG_FALLBACK). The service starts from it if no node
	// responds and there are no cached values.
	FallbackFile string
	// Defaults are encoded as JSON, and stand in for missing configs. Starting from them needs one for each of Keys.
	Defaults map[string]any
	// Wait is how long Connect waits for a node. The default is five seconds.
	Wait time.Duration
	// OverridesFile holds local merge patches by config key (CG_OVERRIDES). It implies DisableRollouts.
	OverridesFile string
	// DisableRollouts keeps this instance out of rollouts, and out of the health check after a change.
	DisableRollouts bool
	// CAFile, CertFile and CertKeyFile are PEM files for a private CA and a client certificate
	// (CG_CA, CG_CERT, CG_CERT_KEY). They are read for each connection, so they can be rotated.
	CAFile, CertFile, CertKeyFile string
	// Proxy is used as in [http.Transport]. The default is [http.ProxyFromEnvironment].
	Proxy func(*http.Request) (*url.URL, error)
	// Transport sends the requests to the nodes, and replaces Proxy and the TLS files. It must not buffer or limit
	// responses, because one of them streams the changes. For an [http.Client], pass its Transport.
	Transport http.RoundTripper
	// Logger receives warnings. The default is [slog.Default].
	Logger *slog.Logger
}

// settings are validated options.
type settings struct {
	options  Options
	defaults map[string]config
	patches  overrides.Object
}

const (
	maxKeys      = 200
	maxNameBytes = 64
)

var (
	keyPattern    = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$`)
	processSuffix = randomHex(4)
)

func parseOptions(input Options) (s settings, err error) {
	if input.Transport != nil && (input.Proxy != nil || cmp.Or(input.CAFile, input.CertFile, input.CertKeyFile) != "") {
		return s, errors.New("Transport replaces Proxy, CAFile, CertFile and CertKeyFile. Configure these in the transport")
	}
	o := input.withDefaults()
	if err := o.validate(); err != nil {
		return s, err
	}
	s = settings{options: o, defaults: map[string]config{}}
	if o.OverridesFile != "" {
		if s.patches, err = overrides.Read(o.OverridesFile); err != nil {
			return s, fmt.Errorf("cannot read the overrides in %s: %w", o.OverridesFile, err)
		}
	}
	for key, value := range o.Defaults {
		content, err := json.Marshal(value)
		if err != nil {
			return s, fmt.Errorf("cannot encode the default of %s: %w", key, err)
		}
		s.defaults[key] = s.toConfig(item{Key: key, Content: content})
	}
	return s, nil
}

func (o Options) withDefaults() Options {
	urls := cmp.Or(strings.Join(o.URLs, ","), os.Getenv("CG_URL"))
	o.URLs = strings.Fields(strings.ReplaceAll(urls, ",", " "))
	if o.APIKey == "" && o.APIKeyFile == "" {
		o.APIKey, o.APIKeyFile = os.Getenv("CG_API_KEY"), os.Getenv("CG_API_KEY_FILE")
	}
	o.App = cmp.Or(o.App, os.Getenv("CG_APP"))
	o.Instance = cmp.Or(o.Instance, os.Getenv("CG_INSTANCE"), defaultInstance())
	o.Group = cmp.Or(o.Group, os.Getenv("CG_GROUP"))
	o.FallbackFile = cmp.Or(o.FallbackFile, os.Getenv("CG_FALLBACK"))
	o.OverridesFile = cmp.Or(o.OverridesFile, os.Getenv("CG_OVERRIDES"))
	if o.Transport == nil {
		o.CAFile = cmp.Or(o.CAFile, os.Getenv("CG_CA"))
		o.CertFile = cmp.Or(o.CertFile, os.Getenv("CG_CERT"))
		o.CertKeyFile = cmp.Or(o.CertKeyFile, os.Getenv("CG_CERT_KEY"), o.CertFile)
	}
	o.Keys = slices.Compact(slices.Sorted(slices.Values(o.Keys)))
	o.Wait = cmp.Or(o.Wait, 5*time.Second)
	o.DisableRollouts = o.DisableRollouts || o.OverridesFile != ""
	if o.Proxy == nil {
		o.Proxy = http.ProxyFromEnvironment
	}
	return o
}

func (s settings) includes(key string) bool {
	return s.options.Keys == nil || slices.Contains(s.options.Keys, key)
}

func (s settings) keysWithoutDefault() []string {
	return slices.DeleteFunc(slices.Clone(s.options.Keys), func(key string) bool { return s.defaults[key].text != "" })
}

func defaultInstance() string {
	host, err := os.Hostname()
	// On Cloud Run every host has this name, so a rollout would take all of them for one instance.
	if err != nil || host == "localhost" {
		return "localhost-" + processSuffix
	}
	return host[:min(len(host), maxNameBytes)]
}

func (o Options) validate() error {
	switch {
	case len(o.URLs) == 0:
		return errors.New("set URLs or CG_URL to a node, such as http://127.0.0.1:8080")
	case o.App == "":
		return errors.New("set App or CG_APP to the name of this service")
	case o.APIKey == "" && o.APIKeyFile == "":
		return errors.New("set APIKey, APIKeyFile, CG_API_KEY or CG_API_KEY_FILE")
	case len(o.Keys) > maxKeys:
		return fmt.Errorf("Keys has more than %d entries. Omit it to load the whole project", maxKeys)
	case o.Wait < time.Millisecond:
		return fmt.Errorf("Wait is %v. Use a duration such as 5 * time.Second", o.Wait)
	}
	for i, text := range o.URLs {
		if !isNodeURL(text) {
			return fmt.Errorf("URLs[%d] must look like https://cg.example.com:8080, without credentials or a query", i)
		}
	}
	for option, name := range map[string]string{"App": o.App, "Instance": o.Instance, "Group": o.Group} {
		if !utf8.ValidString(name) || strings.ContainsRune(name, 0) || len(encodeName(name)) > maxNameBytes {
			return fmt.Errorf("%s must be UTF-8 of at most %d bytes when percent-encoded, without NUL, got %q", option, maxNameBytes, name)
		}
	}
	for _, key := range slices.AppendSeq(slices.Clone(o.Keys), maps.Keys(o.Defaults)) {
		if !keyPattern.MatchString(key) {
			return fmt.Errorf("%q is not a config key. Use ASCII letters, digits, dots, hyphens and underscores", key)
		}
	}
	if o.APIKey != "" {
		if _, err := loadAPIKey(o); err != nil {
			return err
		}
	}
	_, err := loadTLS(o)
	return err
}

func isNodeURL(text string) bool {
	u, err := url.Parse(text)
	if err != nil || u.Host == "" || u.User != nil || strings.ContainsAny(text, "?#") {
		return false
	}
	return u.Scheme == "http" || u.Scheme == "https"
}

func encodeName(name string) string { return strings.ReplaceAll(url.QueryEscape(name), "+", "%20") }
