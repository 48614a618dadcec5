import { readFileSync } from "node:fs";
import { dirname, relative, resolve, sep } from "node:path";
import type { Rule } from "eslint";

const ROOT = resolve(__dirname, "../..");

/** The table "Layers" of docs/ARCHITECTURE.md: the folders that stand directly below each folder. */
export const LAYERS: ReadonlyMap<string, readonly string[]> = readLayers();

function readLayers(): ReadonlyMap<string, readonly string[]> {
  const [, section = ""] = readFileSync(resolve(ROOT, "docs/ARCHITECTURE.md"), "utf8").split("\n## Layers\n");
  const rows = (section.split("\n## ")[0] ?? "").split("\n").filter((line) => line.startsWith("| `"));
  const names = (cell = ""): string[] => Array.from(cell.matchAll(/`([^`]+)`/g), ([, name = ""]) => name);
  return new Map(rows.flatMap((row) => names(row.split("|")[1]).map((name) => [name, names(row.split("|")[2])])));
}

function layerOf(path: string): string {
  const [top = "", inner = ""] = relative(ROOT, path).split(sep);
  return LAYERS.has(`${top}/${inner}`) ? `${top}/${inner}` : top;
}

/** Says why a file may not import `specifier`; undefined if it may. Packages and files at the top are in no layer. */
export function layerViolation(file: string, specifier: string): string | undefined {
  const from = layerOf(file);
  if (!specifier.startsWith(".") || !LAYERS.has(from)) return undefined;
  const allowed = new Set([from]);
  for (const layer of allowed) for (const below of LAYERS.get(layer) ?? []) allowed.add(below);
  const to = layerOf(resolve(dirname(file), specifier));
  return allowed.has(to) ? undefined : `${from} may not import ${to}: move what both need into a layer below both`;
}

/** ESLint rule that reports imports against the layers, also those of types and dynamic ones. */
export const layersRule: Rule.RuleModule = {
  create: (context) => ({
    ":matches(ImportDeclaration, ImportExpression, ExportNamedDeclaration, ExportAllDeclaration) > Literal.source"(
      node: Rule.Node,
    ) {
      const message = layerViolation(context.filename, node.type === "Literal" ? String(node.value) : "");
      if (message !== undefined) context.report({ node, message });
    },
  }),
};
