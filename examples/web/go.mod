module github.com/cardverse/rules/examples/web

go 1.26.7

require (
	github.com/cardverse/rules v0.0.0-20261231153952-59e00ff12085
	github.com/cardverse/rules/examples/embed v0.0.0-20261231153952-59e00ff12085
	github.com/chromedp/cdproto v0.161.6
	github.com/chromedp/chromedp v0.24.2
	github.com/evanw/esbuild v0.28.2
	github.com/stretchr/testify v1.12.1
)

require (
	github.com/go-json-experiment/json v0.0.0-20260213210345-44df1a37e875 // indirect
	go.yaml.in/yaml/v3 v3.0.5 // indirect
	golang.org/x/sys v0.0.0-20220715151400-c0bba94af5f8 // indirect
)
