import ts from "typescript";

/**
 * Removes redundant imports from a module that esbuild has bundled.
 *
 * The bundler repeats a package's import for each source file, under numbered names such as `hexlify2`. These become
 * one import with one name each. That is safe because the bundler never lets a local name shadow a top-level one.
 * Chunks that are imported only for their side effects are dropped, because the package has none.
 */
export function mergeImports(code: string): string {
  const source = ts.createSourceFile("module.js", code, ts.ScriptTarget.Latest, true);
  /** The first import of each name, by module and exported name. */
  const modules = new Map<string, Map<string, ts.ImportSpecifier>>();
  const renamed = new Map<string, string>();
  const edits: (readonly [start: number, end: number, text: string])[] = [];
  const visit = (node: ts.Node): void => {
    const name = ts.isIdentifier(node) ? renamed.get(node.text) : undefined;
    if (name === undefined) return node.forEachChild(visit);
    const { parent } = node;
    const isKey = ts.isBindingElement(parent) ? parent.propertyName === node : "name" in parent && parent.name === node;
    if (ts.isShorthandPropertyAssignment(parent)) edits.push([node.end, node.end, `: ${name}`]);
    else if (ts.isExportSpecifier(parent) && !parent.propertyName) {
      edits.push([node.getStart(), node.getStart(), `${name} as `]);
    } else if (!isKey) edits.push([node.getStart(), node.end, name]);
  };
  const imports = source.statements.filter(ts.isImportDeclaration);
  for (const statement of imports) {
    const module = statement.moduleSpecifier.getText();
    const clause = statement.importClause;
    const list = clause?.name === undefined ? clause?.namedBindings : undefined;
    if (list !== undefined && ts.isNamedImports(list)) {
      const names = modules.get(module) ?? new Map<string, ts.ImportSpecifier>();
      modules.set(module, names);
      for (const each of list.elements) {
        const exported = (each.propertyName ?? each.name).text;
        const first = names.get(exported);
        if (first === undefined) names.set(exported, each);
        else renamed.set(each.name.text, first.name.text);
      }
    } else if (clause !== undefined || !module.startsWith('"./')) continue;
    edits.push([statement.getStart(), statement.end + 1, ""]);
  }
  source.statements.filter((statement) => !ts.isImportDeclaration(statement)).forEach(visit);
  const merged = Array.from(modules, ([module, names]) => {
    return `import { ${Array.from(names.values(), (each) => each.getText()).join(", ")} } from ${module};\n`;
  });
  const top = imports[0]?.getStart() ?? 0;
  const body = edits
    .sort(([one], [other]) => other - one)
    .reduce((text, [start, end, replacement]) => text.slice(0, start) + replacement + text.slice(end), code);
  return body.slice(0, top) + merged.join("") + body.slice(top);
}
