import { TEXTS } from "./texts";

const STYLE = `
  :root { color-scheme: light dark; font: 1.05rem/1.5 system-ui, sans-serif; background: #f5f2ea; color: #17211f }
  main { max-width: 24rem; margin: 22vh auto 0; padding: 0 1.5rem; text-align: center }
  svg { width: 5rem; fill: none; stroke: #d9480f; stroke-width: 2.4 }
  a { display: inline-block; margin-top: 1rem; padding: .75rem 2rem; border-radius: 2rem; background: #0f4c46; color: #fff;
      font-weight: 600; text-decoration: none }
  @media (prefers-color-scheme: dark) {
    :root { background: #101413; color: #e9ede9 }
    a { background: #8fd9c8; color: #101413 }
  }`;
const PICTURE = `<svg viewBox="0 0 32 32" aria-hidden="true"><circle cx="16" cy="16" r="7" fill="currentColor" stroke="none"/>
  <ellipse cx="16" cy="16" rx="14" ry="5" transform="rotate(-24 16 16)" stroke-dasharray="3 2.5"/></svg>`;

/** Returns the page that is shown in place of one that cannot be loaded. Its link loads the same address again. */
export function offlinePage(language: keyof typeof TEXTS): Response {
  const { title, body, retry } = TEXTS[language].offline;
  const html = `<!doctype html><html lang="${language}"><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1"><title>${title}</title><style>${STYLE}</style>
<main>${PICTURE}<h1>${title}</h1><p>${body}</p><a href="">${retry}</a></main></html>`;
  const headers = {
    "content-type": "text/html; charset=utf-8",
    "content-security-policy": "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'",
  };
  return new Response(html, { status: 503, headers });
}
