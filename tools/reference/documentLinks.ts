/** Matches the path of a document in a description, with its anchor. */
const DOCUMENT = /\bdocs\/[\w/-]+\.md(#[\w-]+)?/g;

/** Turns the paths of documents in a description into links, for a page in `docs/reference/configuration`. */
export const linkDocuments = (description: string): string => description.replace(DOCUMENT, "[$&](../../../$&)");
