import { routesPage } from "../reference/programs";
import { filesIn, readText } from "./repository";

/** Matches the contributors' guides, and the pages that `npm run docs` generates. */
const LEFT_OUT = /^docs\/(guides\/contribute\/|project\/|reference\/(?!README\.md))/;
/** The annotated examples that the reference includes. */
const EXAMPLES = [".env.example", "relayer/config.example.yaml", "services/config.example.yaml"];

/** Returns the text of the handwritten user documentation, and of the page of the declared routes. */
export function readUserDocuments(): string {
  const pages = filesIn("docs").filter((path) => path.endsWith(".md") && !LEFT_OUT.test(path));
  const handwritten = ["README.md", ...pages, ...EXAMPLES].map(readText);
  return [...handwritten, routesPage()].join("\n");
}

/** Returns a test for whether documents contain `words`, other than as a part of a longer name. */
export function mentions(words: string): (documents: string) => boolean {
  const escaped = words.replace(/[^\w ]/g, "\\$&");
  return (documents) => new RegExp(`(?<![\\w-])${escaped}(?![\\w-]|:\\w)`).test(documents);
}
