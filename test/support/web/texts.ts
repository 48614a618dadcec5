import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";

export const SOURCES = join(__dirname, "../../../web/src");

/** For each function that translates, the position of the argument that is the key in `zh.json`. */
const KEY_ARGUMENTS = new Map(Object.entries({ t: 0, rich: 0, plural: 2 }));

/** Finds the pages' texts by their files: those that are translated, and words in markup that are not. */
export function findTexts(): Readonly<Record<"marked" | "bare", readonly (readonly [file: string, text: string])[]>> {
  const found = { marked: [] as [string, string][], bare: [] as [string, string][] };
  for (const file of readdirSync(SOURCES, { recursive: true, encoding: "utf8" }).sort()) {
    if (!/\.tsx?$/.test(file)) continue;
    const visit = (node: ts.Node, isTable: boolean): void => {
      const called = ts.isCallExpression(node) ? node.expression.getText() : "";
      const keyAt = KEY_ARGUMENTS.get(called);
      const key = keyAt === undefined ? undefined : (node as ts.CallExpression).arguments[keyAt];
      const isValue = isTable && ts.isPropertyAssignment(node.parent) && node.parent.initializer === node;
      const text = isValue ? node : key;
      if (text !== undefined && ts.isStringLiteral(text)) found.marked.push([file, text.text]);
      const isLabel =
        ts.isStringLiteral(node) && /^(aria-label|placeholder|label|title|text)=/.test(node.parent.getText());
      const isLiteral = ts.isJsxText(node) && /^<code|^<[^>]*translate=\{false\}/.test(node.parent.getText());
      if ((isLabel || (ts.isJsxText(node) && !isLiteral)) && /[A-Za-z]{2}/.test(node.text)) {
        found.bare.push([file, node.text.trim()]);
      }
      ts.forEachChild(node, (child) => visit(child, isTable || called === "untranslated"));
    };
    visit(ts.createSourceFile(file, readFileSync(join(SOURCES, file), "utf8"), ts.ScriptTarget.Latest, true), false);
  }
  return found;
}
