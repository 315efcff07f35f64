package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"
)

// The tests run in a current browser, which would not notice a feature that the README's oldest browsers lack.
func TestAvoidsNewerFeatures(t *testing.T) {
	t.Parallel()
	dir, err := builtClient()
	require.NoError(t, err)
	newer := regexp.MustCompile(`light-dark\(|AbortSignal\.any|\.withResolvers|\.groupBy|\.fromAsync|\.checkVisibility|URL\.(canParse|parse)`)
	for _, name := range []string{"main.js", "worker.js", "offline.js", "reload.js", "style.css"} {
		text, err := os.ReadFile(filepath.Join(dir, name))
		require.NoError(t, err)
		require.Empty(t, newer.FindAllString(string(text), -1), name)
	}
}

// A browser that lacks a required feature shows only a message, in both languages.
func TestUnsupportedBrowser(t *testing.T) {
	t.Parallel()
	for name, script := range map[string]string{
		"selector":    `CSS.supports = (condition) => !condition.includes(":has")`,
		"method":      `delete Array.prototype.toSorted`,
		"WebAssembly": `delete globalThis.WebAssembly`,
	} {
		t.Run(name, func(t *testing.T) {
			b := open(t, phone, script)
			english, thai := b.text("#unsupported [lang=en]"), b.text("#unsupported [lang=th]")
			require.Contains(t, english, "This browser lacks")
			require.Equal(t, english+"\n\n"+thai, eval[string](b, `document.body.innerText`))
		})
	}
}

// Auto follows the system's theme, and Light and Dark override it, in every color and in the browser's own controls.
func TestThemes(t *testing.T) {
	t.Parallel()
	const variables = `Object.fromEntries([...document.documentElement.computedStyleMap()]
		.filter(([name]) => name.startsWith("--")).map(([name, value]) => [name, String(value)]))`
	palettes := map[string]map[string]string{}
	for _, system := range []string{"light", "dark"} {
		d := phone
		d.theme = system
		b := open(t, d)
		b.click("#bar .tools button:last-child")
		for _, c := range []struct{ setting, palette, scheme string }{
			{"light", "light", "light"}, {"dark", "dark", "dark"}, {"auto", system, "light dark"},
		} {
			eval[any](b, fmt.Sprintf(`{
				const select = document.querySelector("dialog select:has([value=dark])");
				select.value = %q;
				select.dispatchEvent(new Event("change"));
			}`, c.setting))
			got := eval[map[string]string](b, variables)
			if palettes[c.palette] == nil {
				palettes[c.palette] = got
			}
			require.Equal(t, palettes[c.palette], got, "%s on a %s system", c.setting, system)
			require.Equal(t, c.scheme, eval[string](b, `getComputedStyle(document.documentElement).colorScheme`))
		}
	}
	require.Equal(t, "#eef1ec", palettes["light"]["--ground"])
	require.Equal(t, "#101613", palettes["dark"]["--ground"])
}
