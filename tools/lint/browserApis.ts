import { join, resolve } from "node:path";
import type { Rule } from "eslint";
import ts from "typescript";
import { OLDEST_IOS, readIosSupport, type IosSupport } from "./iosSupport";

const ROOT = resolve(__dirname, "../..");
/** The TypeScript projects that consist of the code that browsers load. */
export const BROWSER_PROJECTS = ["web/tsconfig.json", "web/tsconfig.templates.json", "web/serviceWorker/tsconfig.json"];

/** Returns a file's syntax tree and its program, or undefined if the project does not contain the file. */
type Project = (path: string, text: string) => { source: ts.SourceFile; program: ts.Program } | undefined;

/** Opens a project, whose files are parsed only once. The linted text replaces that on disk, as an editor needs. */
function openProject(configFile: string): Project {
  const path = join(ROOT, configFile);
  const { config } = ts.readConfigFile(path, (file) => ts.sys.readFile(file));
  const { options, fileNames } = ts.parseJsonConfigFileContent(config, ts.sys, resolve(path, ".."), undefined, path);
  const host = ts.createCompilerHost(options);
  host.jsDocParsingMode = ts.JSDocParsingMode.ParseNone;
  let program = ts.createProgram(fileNames, options, host);
  return (file, text) => {
    const known = program.getSourceFile(file);
    if (known === undefined) return undefined;
    if (known.text === text) return { source: known, program };
    const previous = program;
    const source = ts.createSourceFile(known.fileName, text, known.languageVersion);
    const getSourceFile: ts.CompilerHost["getSourceFile"] = (name, ...rest) =>
      name === known.fileName ? source : (previous.getSourceFile(name) ?? host.getSourceFile(name, ...rest));
    program = ts.createProgram(fileNames, options, { ...host, getSourceFile }, previous);
    return { source, program };
  };
}

/** Returns the symbol that an identifier reads, which in a destructuring pattern is the source's property. */
function symbolOf(checker: ts.TypeChecker, node: ts.Identifier): ts.Symbol | undefined {
  const { parent } = node;
  const isDestructured = ts.isBindingElement(parent) && (parent.propertyName ?? parent.name) === node;
  if (!isDestructured) return checker.getSymbolAtLocation(node);
  return checker.getTypeAtLocation(parent.parent).getProperty(node.text);
}

/**
 * Returns the interfaces under which MDN may list the members of one in TypeScript's library. MDN has no mixins, such as
 * `Body`, and lists their members on each interface that includes them.
 */
function ownersOf(declaration: ts.InterfaceDeclaration): readonly string[] {
  const { text: name } = declaration.name;
  const includesIt = ({ heritageClauses }: ts.InterfaceDeclaration): boolean =>
    heritageClauses?.[0]?.types.some(({ expression }) => expression.getText() === name) === true;
  const interfaces = declaration.getSourceFile().statements.filter(ts.isInterfaceDeclaration);
  return [name, ...interfaces.filter(includesIt).map((each) => each.name.text)];
}

/** Returns true if a declaration in TypeScript's library is that of an API that iOS lacks. */
function isMissing(ios: IosSupport, { parent }: ts.Declaration, name: string): boolean {
  if (ts.isInterfaceDeclaration(parent)) return ios.lacksMember(ownersOf(parent), name);
  // The library declares static members in the type of a global variable, or in a namespace such as `CSS`.
  if (ts.isTypeLiteralNode(parent) || ts.isModuleBlock(parent)) {
    return ios.lacksStatic(ts.getNameOfDeclaration(parent.parent as ts.Declaration)?.getText() ?? "", name);
  }
  return ios.lacksGlobal(name);
}

/** Returns true if an identifier names an HTML element or attribute in JSX, and iOS lacks it. */
function isMissingHtml(ios: IosSupport, { parent, text }: ts.Identifier): boolean {
  if (ts.isJsxOpeningLikeElement(parent)) return ios.lacksHtml(text);
  if (!ts.isJsxAttribute(parent)) return false;
  const tag = parent.parent.parent.tagName.getText();
  return /^[a-z]\w*$/.test(tag) && ios.lacksHtml(tag, text.toLowerCase());
}

/** Returns true if the code handles the API's absence on the spot, as in `navigator.vibrate?.(10)`. */
function isOptional(node: ts.Identifier): boolean {
  const use = ts.isPropertyAccessExpression(node.parent) && node.parent.name === node ? node.parent : node;
  const { parent } = use;
  if (ts.isTypeOfExpression(parent)) return true;
  // A missing global throws even before `?.`.
  if (use === node) return false;
  const isAccess = ts.isCallExpression(parent) || ts.isPropertyAccessExpression(parent);
  return isAccess && parent.expression === use && parent.questionDotToken !== undefined;
}

function findMissingApis(ios: IosSupport, program: ts.Program, source: ts.SourceFile): readonly ts.Node[] {
  const checker = program.getTypeChecker();
  const isMissingApi = (node: ts.Identifier): boolean => {
    if (!ios.suspects.has(node.text) || isOptional(node)) return false;
    const declarations = symbolOf(checker, node)?.declarations ?? [];
    const builtIn = declarations.filter((each) => /\/lib\.(dom|webworker)\.d\.ts$/.test(each.getSourceFile().fileName));
    return builtIn.some((each) => isMissing(ios, each, node.text));
  };
  const iteratesStream = ({ expression }: ts.ForOfStatement): boolean =>
    checker.getTypeAtLocation(expression).getNonNullableType().getSymbol()?.name === "ReadableStream";
  const found: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isPartOfTypeNode(node)) return;
    if (ts.isIdentifier(node) && (isMissingHtml(ios, node) || isMissingApi(node))) found.push(node);
    if (ts.isForOfStatement(node) && iteratesStream(node)) found.push(node);
    node.forEachChild(visit);
  };
  visit(source);
  return found;
}

/** Creates the ESLint rule that reports the web APIs that the oldest supported iOS lacks, in code that browsers load. */
export function browserApisRule(): Rule.RuleModule {
  // These take seconds to load, so a run that finds all files in ESLint's cache does without them.
  let projects: readonly Project[] | undefined;
  let ios: IosSupport | undefined;
  return {
    create: (context) => ({
      Program() {
        const { filename, sourceCode } = context;
        projects ??= BROWSER_PROJECTS.map(openProject);
        const file = projects
          .values()
          .map((project) => project(filename, sourceCode.text))
          .find(Boolean);
        if (file === undefined) return;
        ios ??= readIosSupport();
        for (const node of findMissingApis(ios, file.program, file.source)) {
          const name = ts.isIdentifier(node) ? node.text : "iteration over a stream";
          const message = `iOS ${OLDEST_IOS} lacks ${name}, and browsers load this file.`;
          context.report({ loc: sourceCode.getLocFromIndex(node.getStart()), message });
        }
      },
    }),
  };
}
