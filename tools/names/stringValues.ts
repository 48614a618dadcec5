import ts from "typescript";
import { formsOf, type Sources } from "./sources";

/** Stands for a part of a string that is known only at run time. */
export const UNKNOWN = "*";
/** Most constants and calls to follow, which ends the search in a recursive function. */
const MAX_STEPS = 6;

const joined = (heads: readonly string[], tails: readonly string[]): readonly string[] =>
  heads.flatMap((head) => tails.map((tail) => `${head}${tail}`));

/** Returns the expressions from which a constant, a loop's variable or a parameter gets its values. */
function originsOf(sources: Sources, declaration: ts.Declaration): readonly ts.Expression[] {
  if (ts.isParameter(declaration)) {
    const index = declaration.parent.parameters.indexOf(declaration);
    return sources.callsOf(declaration.parent).flatMap((call) => call.arguments[index] ?? []);
  }
  if (!ts.isVariableDeclaration(declaration) && !ts.isPropertyAssignment(declaration)) return [];
  const statement = declaration.parent.parent;
  if (ts.isForOfStatement(statement)) return [statement.expression];
  return declaration.initializer === undefined ? [] : [declaration.initializer];
}

/** Returns the strings that an expression can evaluate to. For a list, it returns those of its items. */
export function stringValues(sources: Sources, node: ts.Expression, steps = MAX_STEPS): readonly string[] {
  const valuesOf = (inner: ts.Expression): readonly string[] => stringValues(sources, inner, steps);
  if (ts.isStringLiteralLike(node)) return [node.text];
  if (ts.isAsExpression(node) || ts.isSpreadElement(node)) return valuesOf(node.expression);
  if (ts.isArrayLiteralExpression(node)) return node.elements.flatMap(valuesOf);
  if (ts.isConditionalExpression(node)) return [node.whenTrue, node.whenFalse].flatMap(valuesOf);
  if (ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.PlusToken) {
    return joined(valuesOf(node.left), valuesOf(node.right));
  }
  if (ts.isTemplateExpression(node)) {
    const spans = node.templateSpans.map(({ expression, literal }) => joined(valuesOf(expression), [literal.text]));
    return spans.reduce(joined, [node.head.text]);
  }
  if (steps === 0 || !(ts.isIdentifier(node) || ts.isPropertyAccessExpression(node))) return [UNKNOWN];

  const types = formsOf(sources.checker.getTypeAtLocation(node));
  if (types.every((each) => each.isStringLiteral())) return types.map(({ value }) => value);
  const declaration = sources.declarationOf(node);
  const origins = declaration === undefined ? [] : originsOf(sources, declaration);
  return origins.length === 0 ? [UNKNOWN] : origins.flatMap((origin) => stringValues(sources, origin, steps - 1));
}
