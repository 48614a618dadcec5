import { existsSync } from "node:fs";
import { posix } from "node:path";
import type { MarkdownEnv, MarkdownRenderer } from "vitepress";
import { ALERTS, PROJECT_PAGES } from "../../tools/docs/markdown";

type Token = ReturnType<MarkdownRenderer["parse"]>[number];

const ROOT = new URL("../../", import.meta.url);
/** The address under which the repository's files can be read, such as a commit's tree on GitHub. */
const SOURCE_URL = process.env.DOCS_SOURCE_URL;

/** Rewrites one relative link. `close` is the token that ends it. */
function resolveLink(open: Token, close: Token, page: string): void {
  const [path = "", anchor] = (open.attrGet("href") ?? "").split("#");
  if (path === "" || /^[a-z]+:/.test(path)) return;
  const file = posix.join("docs", posix.dirname(page), decodeURI(path));
  if (!existsSync(new URL(file, ROOT))) throw new Error(`docs/${page} links to ${file}, which does not exist.`);

  const isAlert = file === ALERTS.rules && anchor !== undefined;
  const target = isAlert ? ALERTS.page : (PROJECT_PAGES[file] ?? file);
  const hash = anchor === undefined ? "" : `#${anchor}`;
  if (target.startsWith("docs/") && target.endsWith(".md")) {
    open.attrSet("href", `${target.slice("docs".length).replace(/\/README\.md$/, "/index.md")}${hash}`);
  } else if (SOURCE_URL !== undefined) {
    open.attrSet("href", `${SOURCE_URL}/${file}${hash}`);
  } else {
    // A reader of a local site has the checkout, so show where the file is.
    Object.assign(open, {
      type: "source_open",
      tag: "span",
      attrs: [
        ["class", "source-file"],
        ["title", file],
      ],
    });
    Object.assign(close, { type: "source_close", tag: "span" });
  }
}

/**
 * A Markdown plugin that makes relative links, which are written for GitHub, work on the site. It fails the build if a
 * link's target does not exist.
 */
export function resolveLinks(markdown: MarkdownRenderer): void {
  markdown.core.ruler.push("resolve_links", ({ tokens, env }) => {
    for (const children of tokens.map((token) => token.children ?? [])) {
      const closes = children.filter(({ type }) => type === "link_close");
      const opens = children.filter(({ type }) => type === "link_open");
      opens.forEach((open, index) => resolveLink(open, closes[index]!, (env as MarkdownEnv).relativePath));
    }
  });
}
