import { BROWSER_CHECK } from "../../protocol/minimumBrowser";

/**
 * The page that a frame loads in place of a large board. The web app downloads the board itself, and posts it here as a
 * `Blob`. `document.write` keeps the sandbox and the policies of this response, so the board runs as if it had been
 * served directly.
 */
export const BOARD_LOADER = `<!doctype html><meta charset="utf-8"><style>:root { color-scheme: light dark }</style><title>Board</title>
<script>${BROWSER_CHECK}</script><script>
addEventListener("message", async ({ source, data }) => {
  if (source !== parent) return;
  const html = await data.text();
  document.open();
  document.write(html);
  document.close();
});
</script>`;
