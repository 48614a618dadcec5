import { transform, type Targets } from "lightningcss";
import { MINIMUM_BROWSER } from "../../protocol/minimumBrowser";

/** Encodes a version such as `16.4` in the format of Lightning CSS. */
function versionOf(text: string): number {
  const [major = 0, minor = 0] = text.split(".").map(Number);
  return (major << 16) | (minor << 8);
}

const TARGETS: Targets = {
  safari: versionOf(MINIMUM_BROWSER.safari),
  ios_saf: versionOf(MINIMUM_BROWSER.ios),
  chrome: versionOf(MINIMUM_BROWSER.chrome),
  firefox: versionOf(MINIMUM_BROWSER.firefox),
  samsung: versionOf(MINIMUM_BROWSER.samsung),
};

/**
 * Lightning CSS replaces `light-dark()` with two variables, which it defines wherever `color-scheme` is set. These are
 * their values for a style sheet that never sets it. The layer lets every other rule override them.
 */
const DEFAULT_SCHEME = "@layer{:root{--lightningcss-light:initial;--lightningcss-dark: }}";

/** Compiles a bundled style sheet for the minimum browser, and returns the content of a `<style>` element. */
export function compileCss(css: string): string {
  const { code } = transform({
    filename: "style.css",
    code: new TextEncoder().encode(css),
    targets: TARGETS,
    minify: true,
    // Browsers skip an invalid rule too.
    errorRecovery: true,
  });
  const compiled = new TextDecoder().decode(code).replace(/<\/(style)/gi, "<\\/$1");
  if (!compiled.includes("var(--lightningcss-")) return compiled;
  // Imports must come before all other rules.
  return compiled.replace(/^(@import\s*"[^"]*"[^;]*;)*/, (imports) => imports + DEFAULT_SCHEME);
}
