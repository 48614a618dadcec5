import type { Document } from "yaml";
import * as z from "zod";
import { DocumentError, describeProblem, parseDocument, yamlTree } from "../../protocol/input/document";
import { requireDecoded } from "../../protocol/input/text";
import { readUserText } from "../../sdk/store/userFile";
import { rewriteFile } from "../files/operatorFiles";
import { configError, requireParsed } from "./settings";
import { linesOf } from "../../protocol/input/lines";

/** Formats a document that was parsed from `original`, with the same line ends. */
export function formatYaml(document: Document, original: string): string {
  const text = document.toString({ lineWidth: 0 });
  return original.includes("\r\n") ? text.replaceAll("\n", "\r\n") : text;
}

/** A YAML file whose comments, and the spelling of whose values, survive a change. */
export interface EditableYaml {
  readonly document: Document;
  /** Writes the changed document. Throws FILE_UNUSABLE if that fails, and the file then has its old text. */
  readonly save: () => Promise<void>;
}

/**
 * Reads a YAML file that a person wrote, in order to change it.
 * @throws CONFIG_INVALID if it is malformed, or if writing it again would destroy a comment in another encoding.
 */
export function editableYaml(path: string): EditableYaml {
  const text = requireParsed(path, () => readUserText(path, "document"));
  linesOf(text).forEach((line, at) => requireParsed(`${path}, line ${at + 1}`, () => requireDecoded(line)));
  try {
    parseDocument(text, z.record(z.string(), z.unknown()), "yaml-text");
  } catch (error) {
    if (!(error instanceof DocumentError)) throw error;
    throw configError(error.problems.map((problem) => `${path}, ${describeProblem(problem)}`));
  }
  const document = yamlTree(text);
  return { document, save: () => rewriteFile(path, formatYaml(document, text)) };
}
