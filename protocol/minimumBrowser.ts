/** The oldest browsers that run the web app, the boards and the world viewer. All their code is compiled for these. */
export const MINIMUM_BROWSER = {
  safari: "16.4",
  ios: "16.4",
  chrome: "111",
  firefox: "121",
  samsung: "22",
} as const;

/** {@link MINIMUM_BROWSER} as a target of esbuild and Vite. They count Samsung Internet as the Chrome that it contains. */
export const BROWSER_TARGET = [
  "es2022",
  ...(["safari", "ios", "chrome", "firefox"] as const).map((name) => name + MINIMUM_BROWSER[name]),
];

/** Safari was the last to get `lh`, Chrome and Samsung Internet `color-mix()`, and Firefox `:has()`. */
const CSS_FEATURES = "(width: 1lh) and (color: color-mix(in srgb, red, red)) and selector(:has(*))";

const { ios, chrome, firefox, samsung } = MINIMUM_BROWSER;
const VERSIONS = `iOS / Safari ${ios}, Chrome ${chrome}, Firefox ${firefox}, Samsung Internet ${samsung}`;
const NOTICE =
  '<div role="alert">' +
  '<p lang="en">This browser is too old. Update it, or update iOS on an iPhone.</p>' +
  '<p lang="zh-Hans">此浏览器版本太旧。请升级；在 iPhone 上请升级 iOS。</p>' +
  `<p>≥ ${VERSIONS}</p></div>`;

/**
 * The script that every entry point runs first. In a browser older than {@link MINIMUM_BROWSER}, it shows a notice, and
 * `<plaintext>` turns the rest of the page into hidden text, so that no other script runs. It is separate from the
 * page's bundle and written in ES5, because an old browser may not even parse the bundle.
 */
export const BROWSER_CHECK = `if (!(window.CSS && CSS.supports("${CSS_FEATURES}")
  && [].toSorted && AbortSignal.timeout && (navigator.locks || !isSecureContext)
)) document.write('${NOTICE}<plaintext hidden>');`;
