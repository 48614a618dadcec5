import { readFileSync } from "node:fs";
import { dirname, relative, resolve, sep } from "node:path";
import type { Rule } from "eslint";
import { applicationViolation } from "./applications";

const ROOT = resolve(__dirname, "../..");

/**
 * Maps each folder to the folders in the layer directly below it, as defined by the "Layers" table in
 * docs/guides/contribute/code-tour.md.
 */
export const LAYERS: ReadonlyMap<string, readonly string[]> = readLayers();

function readLayers(): ReadonlyMap<string, readonly string[]> {
  const page = readFileSync(resolve(ROOT, "docs/guides/contribute/code-tour.md"), "utf8");
  const [, section = ""] = page.split("\n## Layers\n");
  const rows = (section.split("\n## ")[0] ?? "").split("\n").filter((line) => line.startsWith("| `"));
  const names = (cell = ""): string[] => Array.from(cell.matchAll(/`([^`]+)`/g), ([, name = ""]) => name);
  return new Map(rows.flatMap((row) => names(row.split("|")[1]).map((name) => [name, names(row.split("|")[2])])));
}

/** Returns the layer that a path belongs to, which is the innermost folder in `LAYERS` that contains it. */
function layerOf(path: string): string {
  const parts = path.split("/");
  const folders = parts.map((_, at) => parts.slice(0, at + 1).join("/"));
  return folders.findLast((folder) => LAYERS.has(folder)) ?? parts[0] ?? "";
}

const fromRoot = (path: string): string => relative(ROOT, path).replaceAll(sep, "/");

/**
 * Explains why a file may not import `specifier`, or returns undefined if it may. Packages and the files in the
 * repository's root belong to no layer. Every layer may import the root's `package.json`, which has the version.
 */
export function layerViolation(file: string, specifier: string): string | undefined {
  const source = fromRoot(file);
  const target = fromRoot(resolve(dirname(file), specifier));
  const from = layerOf(source);
  const to = layerOf(target);
  if (!specifier.startsWith(".") || !LAYERS.has(from) || target === "package.json") return undefined;
  const allowed = new Set([from]);
  for (const layer of allowed) for (const below of LAYERS.get(layer) ?? []) allowed.add(below);
  if (!allowed.has(to)) return `${from} may not import ${to}: move what both need into a layer below both`;
  return applicationViolation(source, target);
}

/** ESLint rule that reports imports that violate the layering, including type-only and dynamic imports. */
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
