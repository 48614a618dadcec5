import { join, relative, sep } from "node:path";
import ts from "typescript";
import { ROOT, filesIn } from "./repository";

/** The folders of the programs that users run. */
const FOLDERS = ["protocol", "sdk", "runtime", "relayer", "services", "deploy", "tasks", "devnet"];
/** Matches the paths of the relayer's and the services' code. */
export const SERVER_SOURCES = /^(runtime|relayer|services)\//;
/** The packages from whose schemas types are inferred. Reading all others would only cost time. */
const SCHEMA_PACKAGES = /^(zod|valibot)\b/;

const OPTIONS: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2022,
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  lib: ["lib.es2023.d.ts"],
  types: [],
  strict: true,
};

function createProgram(paths: readonly string[]): ts.Program {
  const host = ts.createCompilerHost(OPTIONS);
  const cache = ts.createModuleResolutionCache(ROOT, host.getCanonicalFileName, OPTIONS);
  host.jsDocParsingMode = ts.JSDocParsingMode.ParseNone;
  host.resolveModuleNameLiterals = (specifiers, file) =>
    specifiers.map(({ text }) => {
      const isNeeded = SCHEMA_PACKAGES.test(text) || (text.startsWith(".") && !text.includes("typechain-types"));
      return isNeeded ? ts.resolveModuleName(text, file, OPTIONS, host, cache) : { resolvedModule: undefined };
    });
  return ts.createProgram(paths, OPTIONS, host);
}

/** Calls `read` for `root` and for every node in it, and returns all that it finds. */
export function collect<Found>(root: ts.Node, read: (node: ts.Node) => readonly Found[]): readonly Found[] {
  const found: Found[] = [];
  const visit = (node: ts.Node): void => {
    found.push(...read(node));
    ts.forEachChild(node, visit);
  };
  visit(root);
  return found;
}

/** Returns the types in a union, or else the type itself. */
export const formsOf = (type: ts.Type): readonly ts.Type[] => (type.isUnion() ? type.types : [type]);

/** Returns the path from the repository's root to the file of a node. */
export const pathOf = (node: ts.Node): string => relative(ROOT, node.getSourceFile().fileName).replaceAll(sep, "/");

/** The product's TypeScript, for the names that no table or schema declares. */
export class Sources {
  readonly checker: ts.TypeChecker;
  private readonly files: ReadonlyMap<string, ts.SourceFile>;

  constructor() {
    const paths = ["hardhat.config.ts", ...FOLDERS.flatMap(filesIn)].filter((path) => path.endsWith(".ts"));
    const program = createProgram(paths.map((path) => join(ROOT, path)));
    const own = program.getSourceFiles().filter(({ isDeclarationFile }) => !isDeclarationFile);
    this.checker = program.getTypeChecker();
    this.files = new Map(own.map((file) => [pathOf(file), file]));
  }

  /** Calls `read` for every node of the files whose paths match, and returns all that it finds. */
  collect<Found>(paths: RegExp, read: (node: ts.Node) => readonly Found[]): readonly Found[] {
    return [...this.files].flatMap(([path, file]) => (paths.test(path) ? collect(file, read) : []));
  }

  /** Follows imports and exports to the symbol that they refer to. */
  resolve(symbol: ts.Symbol): ts.Symbol {
    return symbol.flags & ts.SymbolFlags.Alias ? this.checker.getAliasedSymbol(symbol) : symbol;
  }

  /** Returns the declaration of the value that a name refers to. */
  declarationOf(node: ts.Node): ts.Declaration | undefined {
    const symbol = this.checker.getSymbolAtLocation(node);
    return symbol && this.resolve(symbol).valueDeclaration;
  }

  /** Returns the calls of a function that is declared with a name or assigned to a constant. */
  callsOf(callee: ts.SignatureDeclaration): readonly ts.CallExpression[] {
    const declaration = ts.isVariableDeclaration(callee.parent) ? callee.parent : callee;
    const name = declaration.name?.getText();
    if (name === undefined) return [];
    const files = [...this.files.values()].filter(({ text }) => text.includes(`${name}(`));
    const calls = files.flatMap((file) => collect(file, (node) => (ts.isCallExpression(node) ? [node] : [])));
    return calls.filter(
      ({ expression }) => expression.getText() === name && this.declarationOf(expression) === declaration,
    );
  }
}
