/** Turns an ENS form into the one that people read: `@ada`, or `ada@dice`. The sign keeps a name from passing for another word. */
export const shownName = (name: string): string =>
  name.endsWith(".cos.cos")
    ? name
    : name.replace(/^(?:([^.]*)\.)?([^.]*)\.cos$/, (_, label = "", domain) => `${label}@${domain}`);
