/** The text and the picture that a chat app shows for a link. */
export interface LinkPreview {
  readonly title: string;
  readonly description: string;
  /** The absolute URLs of the page and of its picture. */
  readonly url: string;
  readonly image: string;
}

/** Matches only a tag that cannot do anything but describe a preview. `\s` would also match text that HTML displays. */
const TAG = /[ \r\n]*<meta[ \r\n]+property="(?:og|twitter):[a-z_:]+"[ \r\n]+content="[^"<>]*"[ \r\n]*\/>/;
/**
 * Matches a page up to its first `</title>`, and the tags that directly follow. Anywhere else, such as inside an attribute
 * or a script, the same text would change what the page does.
 */
const PREVIEW = new RegExp(`^(.*?</title>)(?:${TAG.source})*`, "s");

const escaped = (text: string): string => text.replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);

/** Returns a page without the tags of its preview. This part of the web app's page is the same at every path. */
export const withoutPreview = (html: string): string => html.replace(PREVIEW, "$1");

/** Returns a page whose Open Graph tags (https://ogp.me) describe the given preview. */
export function withPreview(html: string, { title, description, url, image }: LinkPreview): string {
  const properties = {
    "og:type": "website",
    "og:title": title,
    "og:description": description,
    "og:url": url,
    "og:image": image,
    "twitter:card": "summary_large_image",
  };
  const tags = Object.entries(properties).map(
    ([name, text]) => `<meta property="${name}" content="${escaped(text)}" />`,
  );
  // With a string as the replacement, `$'` and `$&` in a game's name would insert parts of the page.
  return withoutPreview(html).replace("</title>", (end) => end + tags.join(""));
}
