import { parse } from "node:path";
import ts from "typescript";
import type { DeclaredName } from "../publicName";
import { formsOf, type Sources } from "../sources";

/** Returns true for a member that the product declares and that is neither private nor protected. */
export function isPublic({ name, declarations = [] }: ts.Symbol): boolean {
  const isVisible = (declaration: ts.Declaration): boolean =>
    !declaration.getSourceFile().isDeclarationFile &&
    (ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.NonPublicAccessibilityModifier) === 0;
  return /^(?!__)\w+$/.test(name) && declarations.some(isVisible);
}

/** Returns the members of a type or a class, including the static ones, and those of each type in a union. */
function membersOf(checker: ts.TypeChecker, symbol: ts.Symbol): readonly string[] {
  const types = [
    ...(symbol.flags & ts.SymbolFlags.Type ? [checker.getDeclaredTypeOfSymbol(symbol)] : []),
    ...(symbol.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Enum) ? [checker.getTypeOfSymbol(symbol)] : []),
  ];
  const members = types.flatMap(formsOf).flatMap((form) => checker.getPropertiesOfType(form));
  return members.filter(isPublic).map(({ name }) => name);
}

function namesOfEntryPoint(sources: Sources, file: ts.SourceFile): readonly DeclaredName[] {
  const { checker } = sources;
  const entryPoint = `cos-gamenet/${parse(file.fileName).name}`;
  const module = checker.getSymbolAtLocation(file);
  if (module === undefined) throw new Error(`${file.fileName} exports nothing.`);
  const exported = checker.getExportsOfModule(module).flatMap((symbol) => {
    const text = `${entryPoint} ${symbol.name}`;
    const target = sources.resolve(symbol);
    // An export statement can outlast the declaration that it refers to.
    if (checker.isUnknownSymbol(target)) return [];
    return [text, ...membersOf(checker, target).map((member) => `${text}.${member}`)];
  });
  return [entryPoint, ...exported].map((text) => ({ text }));
}

/** Reads the SDK's entry points, their exports, and the public members of those. */
export const sdkNames = (sources: Sources): readonly DeclaredName[] =>
  sources.collect(/^sdk\/exports\//, (node) => (ts.isSourceFile(node) ? namesOfEntryPoint(sources, node) : []));
