module readers

go 1.27

require (
	github.com/docker/cli v29.10.2+incompatible
	gopkg.in/yaml.v2 v2.4.0
	gopkg.in/yaml.v3 v3.0.1
)

require gotest.tools/v3 v3.5.2 // indirect
