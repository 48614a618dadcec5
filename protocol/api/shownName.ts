/**
 * Formats a name in ENS form for display: `ada.cos` becomes `@ada`, and `ada.dice.cos` becomes `ada@dice`. The at sign
 * prevents a name from being mistaken for an ordinary word. A name that ends in `.cos.cos` is returned unchanged,
 * because `ada@cos` is another spelling of `ada.cos`.
 */
export const shownName = (name: string): string =>
  name.endsWith(".cos.cos")
    ? name
    : name.replace(/^(?:([^.]*)\.)?([^.]*)\.cos$/, (_, label = "", domain) => `${label}@${domain}`);
