import { resolve } from "node:path";
import ts from "typescript";

/** A top-level statement of a declaration file, or one name in its list of imports or exports. */
type Part = ts.Statement | ts.ImportSpecifier | ts.ExportSpecifier;

/**
 * Reduces type declarations to what users of the entry points can reach. It removes modules, declarations and imports
 * that only the SDK itself uses, and the private members of classes. Everything that remains keeps its documentation.
 *
 * @param declarations The text of every declaration file, by absolute path. Relative imports have no file extension.
 * @param entries The paths of the entry points' declaration files.
 * @returns The text of each file that is still needed, by path.
 */
export function publicDeclarations(
  declarations: ReadonlyMap<string, string>,
  entries: readonly string[],
): ReadonlyMap<string, string> {
  const sources = new Map<string, ts.SourceFile>();
  const kept = new Set<ts.Node>();
  /** Keeps what a file declares or imports under a name. Without a name, it keeps the whole file. */
  const keep = (path: string, name?: string): void => {
    const text = declarations.get(path);
    if (text === undefined) throw new Error(`${path} is imported, but was not emitted`);
    const source = sources.get(path) ?? ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true);
    sources.set(path, source);
    for (const part of source.statements.flatMap(partsOf)) {
      const names = namesOf(part);
      if (kept.has(part) || (name !== undefined && names.length > 0 && !names.includes(name))) continue;
      kept.add(part);
      follow(path, part);
    }
  };
  const follow = (path: string, node: ts.Node): void => {
    const imported = importOf(node);
    if (imported?.module.startsWith(".")) keep(resolve(path, "..", `${imported.module}.d.ts`), imported.name);
    if (ts.isIdentifier(node)) keep(path, node.text);
    // The name of a member or a parameter does not refer to a declaration, unless it is computed.
    const label = ts.isClassElement(node) || ts.isTypeElement(node) || ts.isParameter(node) ? node.name : undefined;
    node.forEachChild((child) => (child === label && ts.isIdentifier(child) ? undefined : follow(path, child)));
  };
  for (const entry of entries) keep(entry);
  return new Map(
    Array.from(sources, ([path, { statements }]) => [
      path,
      `${statements.map((each) => textOf(each, kept)).join("")}\n`,
    ]),
  );
}

function listOf(statement: ts.Statement): ts.NamedImports | ts.NamedExports | undefined {
  const list = ts.isImportDeclaration(statement)
    ? statement.importClause?.namedBindings
    : ts.isExportDeclaration(statement) && statement.exportClause;
  return list && "elements" in list && list.elements.length > 0 ? list : undefined;
}

const partsOf = (statement: ts.Statement): readonly Part[] => listOf(statement)?.elements ?? [statement];

/** Returns the names that a part declares. A part without any, such as `export {}`, is kept together with its file. */
function namesOf(part: Part): readonly string[] {
  if (ts.isVariableStatement(part)) return part.declarationList.declarations.map(({ name }) => name.getText());
  const name = ts.isModuleDeclaration(part) ? undefined : part.forEachChild((child) => ts.isIdentifier(child) && child);
  if (ts.isImportSpecifier(part) || ts.isExportSpecifier(part)) return [part.name.text];
  return name ? [name.text] : [];
}

/** Returns the module that a node imports from, and the imported name unless it takes the whole module. */
function importOf(node: ts.Node): { readonly module: string; readonly name?: string | undefined } | undefined {
  const unquoted = (literal: ts.Node): string => literal.getText().slice(1, -1);
  if (ts.isImportTypeNode(node)) {
    return { module: unquoted(node.argument), name: node.qualifier?.getText().split(".")[0] };
  }
  if (ts.isImportSpecifier(node) || ts.isExportSpecifier(node)) {
    const whole = ts.findAncestor(node.parent, ts.isStatement);
    const imported = whole && importOf(whole);
    return imported && { ...imported, name: (node.propertyName ?? node.name).text };
  }
  const module = (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) && node.moduleSpecifier;
  return module ? { module: unquoted(module) } : undefined;
}

function textOf(statement: ts.Statement, kept: ReadonlySet<ts.Node>): string {
  const parts = partsOf(statement).filter((part) => kept.has(part));
  if (parts.length === 0) return "";
  const { text } = statement.getSourceFile();
  const list = listOf(statement);
  const replace = (start: number, end: number, replacement: string): string =>
    text.slice(statement.pos, start) + replacement + text.slice(end, statement.end);
  if (list) return replace(list.getStart(), list.end, `{ ${parts.map((part) => part.getText()).join(", ")} }`);
  if (!ts.isClassDeclaration(statement)) return statement.getFullText();
  const { members } = statement;
  // One private member is enough to keep the class's type nominal.
  const first = members.find(isPrivate);
  const shown = members.filter((member) => member === first || !isPrivate(member));
  return replace(members.pos, members.end, shown.map((member) => member.getFullText()).join(""));
}

/** A private constructor is not counted, because it tells users that they cannot call it. */
const isPrivate = (member: ts.ClassElement): boolean =>
  !ts.isConstructorDeclaration(member) && (ts.getCombinedModifierFlags(member) & ts.ModifierFlags.Private) !== 0;
