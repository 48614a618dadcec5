import ts from "typescript";

const CONSTANT = /^[A-Z][A-Z0-9_]{2,}$/;

/**
 * Shortens the names of the constants that a bundled module declares and does not export. Their names never appear in
 * a stack trace. Renaming by text is safe, because the bundler never lets a local name shadow a top-level one.
 */
export function withShortConstants(code: string): string {
  const source = ts.createSourceFile("module.js", code, ts.ScriptTarget.Latest, true);
  const exported = source.statements
    .filter(ts.isExportDeclaration)
    .flatMap(({ exportClause }) => (exportClause && ts.isNamedExports(exportClause) ? [...exportClause.elements] : []))
    .map(({ propertyName, name }) => (propertyName ?? name).text);
  const constants = source.statements
    .filter(ts.isVariableStatement)
    .flatMap(({ declarationList }) => declarationList.declarations.map(({ name }) => name.getText()))
    .filter((name) => CONSTANT.test(name) && !exported.includes(name));
  const renamed = new Map(constants.map((name, index) => [name, `$${index.toString(36)}`]));

  let result = "";
  let copied = 0;
  const visit = (node: ts.Node): void => {
    const short = ts.isIdentifier(node) ? renamed.get(node.text) : undefined;
    if (short === undefined) return node.forEachChild(visit);
    const isShorthand = ts.isShorthandPropertyAssignment(node.parent);
    if (!isShorthand && isKey(node)) return;
    result += code.slice(copied, node.getStart()) + (isShorthand ? `${node.getText()}: ${short}` : short);
    copied = node.end;
  };
  visit(source);
  return result + code.slice(copied);
}

/** Returns true if an identifier names a property or another module's export, and so is not a variable. */
function isKey(node: ts.Node): boolean {
  const { parent } = node;
  if (ts.isBindingElement(parent) || ts.isImportSpecifier(parent)) return parent.propertyName === node;
  return !ts.isVariableDeclaration(parent) && "name" in parent && parent.name === node;
}
