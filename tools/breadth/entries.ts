import hre from "hardhat";
import ts from "typescript";
import { indexerRouteNames } from "../names/readers/indexerRoutes";
import { isRoute } from "../names/readers/routeText";
import { isPublic } from "../names/readers/sdk";
import { serverRouteNames } from "../names/readers/serverRoutes";
import { Sources } from "../names/sources";

/** Returns the SDK's exported functions and methods that wait for something. The others make no request. */
function sdkEntries(sources: Sources): readonly string[] {
  const { checker } = sources;
  const waits = (symbol: ts.Symbol): boolean =>
    checker
      .getTypeOfSymbol(symbol)
      .getCallSignatures()
      .some((signature) => /^(Promise|Async)/.test(checker.typeToString(signature.getReturnType())));
  const entriesOf = (exported: ts.Symbol): readonly string[] => {
    const symbol = sources.resolve(exported);
    if ((symbol.flags & ts.SymbolFlags.Class) === 0) return waits(symbol) ? [exported.name] : [];
    const types = [checker.getDeclaredTypeOfSymbol(symbol), checker.getTypeOfSymbol(symbol)];
    const methods = types
      .flatMap((type) => checker.getPropertiesOfType(type))
      .filter(isPublic)
      .filter(waits);
    // An inherited method counts once, under the class that declares it.
    const classOf = ({ valueDeclaration }: ts.Symbol): string | undefined =>
      ts.findAncestor(valueDeclaration, ts.isClassDeclaration)?.name?.text;
    return methods.map((method) => `${classOf(method)}.${method.name}`);
  };
  return sources.collect(/^sdk\/exports\//, (node) => {
    const module = ts.isSourceFile(node) ? checker.getSymbolAtLocation(node) : undefined;
    return module === undefined ? [] : checker.getExportsOfModule(module).flatMap(entriesOf);
  });
}

/** Lists the product's tasks, SDK functions and routes. */
export function productEntries(): readonly string[] {
  const sources = new Sources();
  const tasks = Object.values(hre.tasks).flatMap(({ name, isSubtask }) => (isSubtask ? [] : [name]));
  const routes = [...indexerRouteNames(), ...serverRouteNames(sources)].map(({ text }) => text);
  return [...tasks, ...sdkEntries(sources), ...routes.filter(isRoute)];
}
