module github.com/cardverse/rules/examples/embed

go 1.26.7

require (
	github.com/cardverse/rules v0.0.0-20261231153952-59e00ff12085
	github.com/evanw/esbuild v0.28.2
	github.com/stretchr/testify v1.12.1
	pgregory.net/rapid v1.3.0
)

require (
	go.yaml.in/yaml/v3 v3.0.5 // indirect
	golang.org/x/sys v0.0.0-20220715151400-c0bba94af5f8 // indirect
)
