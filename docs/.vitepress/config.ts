import { defineConfig, type MarkdownRenderer } from "vitepress";
import { anchorOf } from "../../tools/docs/markdown";
import { resolveLinks } from "./links";
import { NAVIGATION, SIDEBAR } from "./navigation";

/** Renders `mermaid` code blocks as diagrams, as GitHub does. */
function renderDiagrams({ renderer: { rules } }: MarkdownRenderer): void {
  const { fence } = rules;
  rules.fence = (tokens, index, ...rest) => {
    const { info, content } = tokens[index]!;
    return info.trim() === "mermaid"
      ? `<Diagram source="${encodeURIComponent(content)}" />`
      : fence!(tokens, index, ...rest);
  };
}

/** Keeps Vue from evaluating double braces in text and inline code. */
function escapeBraces({ renderer: { rules } }: MarkdownRenderer): void {
  for (const type of ["text", "code_inline"]) {
    const render = rules[type]!;
    rules[type] = (...args) => render(...args).replaceAll("{{", "&#123;&#123;");
  }
}

export default defineConfig({
  title: "COS GameNet",
  description: "Gasless on-chain games and cross-chain messaging for BNB Smart Chain.",
  lang: "en",
  base: process.env.DOCS_BASE_PATH ?? "/",
  outDir: "../dist/docs",
  cacheDir: "node_modules/.cache",
  // GitHub shows a folder's README.md, and a web server its index.html.
  rewrites: (page) => page.replace(/(?<=^|\/)README\.md$/, "index.md"),
  metaChunk: true,
  head: [["link", { rel: "icon", href: "data:," }]],
  markdown: {
    // Pages must look the same on GitHub, so the site adds no syntax of its own and uses the same anchors.
    html: false,
    attrs: { disable: true },
    anchor: { slugify: anchorOf },
    config: (markdown) => void markdown.use(resolveLinks).use(renderDiagrams).use(escapeBraces),
  },
  // Mermaid and the search index are large, but they are loaded only when needed.
  vite: { build: { chunkSizeWarningLimit: 6_000 }, optimizeDeps: { include: ["mermaid"] } },
  themeConfig: {
    nav: NAVIGATION,
    sidebar: SIDEBAR,
    outline: [2, 3],
    search: {
      provider: "local",
      options: {
        detailedView: true,
        miniSearch: {
          searchOptions: {
            // The reference has thousands of short sections, which would otherwise outrank the explanations.
            boostDocument: (id: string) => (id.includes("/reference/") ? 0.4 : 1),
          },
        },
      },
    },
  },
});
