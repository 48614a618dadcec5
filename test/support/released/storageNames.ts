import { dirname, resolve } from "node:path";
import ts from "typescript";
import { sourcesMatching } from "./sources";

/*
 * Finds the names that browser code reads from its storage, by following the first argument of each read to the text
 * that it is built from. In a name, `{}` stands for a value and `{lower case}` for one that is converted to lower case.
 */

const FOLDERS = ["web/src", "sdk/site"];
const READS = /getItem\(|idb-keyval|(store|keys|secrets)\.get\(|openDraftEntry|storeIn\(/i;
const VALUE = "{}";

/** The functions that read a name, by the storage that they read from. */
const READERS: Readonly<Record<string, RegExp>> = {
  sessionStorage: /^sessionStorage\.getItem$/,
  localStorage: /(?<!sessionStorage)\.getItem$|^storeIn$/,
  KeyStore: /(store|keys|secrets)\.get$/i,
  IndexedDB: /^(get|openDraftEntry)$/,
};

/** Returns the files that read from storage, and the files that they import, which may declare the names. */
function rootFiles(): readonly string[] {
  const readers = sourcesMatching(FOLDERS, READS);
  const imported = readers.flatMap((path) =>
    ts
      .preProcessFile(ts.sys.readFile(path) ?? "")
      .importedFiles.map(({ fileName }) => resolve(dirname(path), `${fileName}.ts`)),
  );
  return [...new Set([...readers, ...imported.filter((path) => ts.sys.fileExists(path))])];
}

function descendants(node: ts.Node): readonly ts.Node[] {
  const found: ts.Node[] = [];
  const visit = (child: ts.Node): void => {
    found.push(child);
    child.forEachChild(visit);
  };
  node.forEachChild(visit);
  return found;
}

/** Returns the expressions that give a declaration its value. */
function valuesOf(declaration: ts.Declaration): readonly ts.Node[] {
  if (ts.isVariableDeclaration(declaration)) return declaration.initializer ? [declaration.initializer] : [];
  if (ts.isFunctionDeclaration(declaration) || ts.isGetAccessor(declaration)) {
    return declaration.body ? [declaration.body] : [];
  }
  if (!ts.isPropertyDeclaration(declaration)) return [];
  return descendants(declaration.parent)
    .filter(ts.isBinaryExpression)
    .filter(({ left }) => left.getText() === `this.${declaration.name.getText()}`)
    .map(({ right }) => right);
}

/** Returns the names that an expression can evaluate to. */
function namesOf(checker: ts.TypeChecker, node: ts.Node): readonly string[] {
  const follow = (next: ts.Node): readonly string[] => namesOf(checker, next);
  if (ts.isStringLiteralLike(node)) return [node.text];
  if (ts.isTemplateExpression(node)) {
    const spans = node.templateSpans.map(({ expression, literal }) => {
      return (expression.getText().endsWith(".toLowerCase()") ? "{lower case}" : VALUE) + literal.text;
    });
    return [node.head.text + spans.join("")];
  }
  if (ts.isConditionalExpression(node)) return [node.whenTrue, node.whenFalse].flatMap(follow);
  if (ts.isCallExpression(node)) return follow(node.expression);
  if (ts.isArrowFunction(node)) return follow(node.body);
  if (ts.isBlock(node)) {
    return descendants(node)
      .filter(ts.isReturnStatement)
      .flatMap(({ expression }) => (expression ? follow(expression) : []));
  }
  const symbol = checker.getSymbolAtLocation(node);
  const target = symbol && symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
  return target?.valueDeclaration ? valuesOf(target.valueDeclaration).flatMap(follow) : [];
}

/** Returns the names that the web app and the SDK read from each kind of browser storage. */
export function namesReadFromStorage(): Readonly<Record<string, readonly string[]>> {
  const options = { noLib: true, noResolve: true, types: [], jsx: ts.JsxEmit.Preserve };
  const program = ts.createProgram(rootFiles(), options);
  const checker = program.getTypeChecker();
  const calls = program.getSourceFiles().flatMap(descendants).filter(ts.isCallExpression);
  const entries = Object.entries(READERS).map(([storage, reader]) => {
    const reads = calls.filter(({ expression }) => reader.test(expression.getText()));
    const names = reads.flatMap((call) => call.arguments.flatMap((argument) => namesOf(checker, argument)));
    return [storage, [...new Set(names)].sort()] as const;
  });
  return Object.fromEntries(entries);
}
