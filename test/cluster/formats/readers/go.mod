module readers

go 1.19

require (
	github.com/docker/cli v28.2.2+incompatible
	gopkg.in/yaml.v2 v2.4.0
	gopkg.in/yaml.v3 v3.0.1
)
