import type { Rule } from "eslint";

/** Text that is true only in a checkout, with what to write instead. */
const CHECKOUT_ONLY: readonly (readonly [RegExp, string])[] = [
  [/\bnpx hardhat\b/, "Name a task with taskCommand, or one of Hardhat's own with hardhatCommand"],
  [/\bnpm (run|start|ci)\b/, "Name a program with programCommand"],
  [/\bdocs\/[\w/-]+\.md|\.env\.example|\bconfig\.example\.yaml/, "Link to a document with documentLink"],
  [/hardhat\.config\.ts|\bthis checkout\b|\bin a clone\b/i, "Do not assume a checkout"],
];

/** True for the argument of `documentLink`, which is a path in the repository. */
function isLinked({ parent }: Rule.Node): boolean {
  return parent?.type === "CallExpression" && "name" in parent.callee && parent.callee.name === "documentLink";
}

/**
 * True for text in a schema's `.describe()` or `.meta()`. Programs never print it, and the example files that show it
 * say where its paths lead.
 */
function isDescription({ parent }: Rule.Node): boolean {
  if (parent === null) return false;
  if (["BinaryExpression", "Property", "ObjectExpression"].includes(parent.type)) return isDescription(parent);
  if (parent.type !== "CallExpression" || parent.callee.type !== "MemberExpression") return false;
  const { property } = parent.callee;
  return "name" in property && ["describe", "meta"].includes(property.name);
}

/** ESLint rule that reports a command or a document's path in a string, which would be wrong in the npm package. */
export const hintsRule: Rule.RuleModule = {
  create(context) {
    function check(node: Rule.Node, text: string): void {
      const [, advice] = CHECKOUT_ONLY.find(([pattern]) => pattern.test(text)) ?? [];
      if (advice === undefined || isLinked(node) || isDescription(node)) return;
      context.report({ node, message: `${advice}, so that the text fits every installation. See runtime/hints.ts.` });
    }
    return {
      Literal: (node) => check(node, typeof node.value === "string" ? node.value : ""),
      TemplateLiteral: (node) => check(node, node.quasis.map(({ value }) => value.raw).join("…")),
    };
  },
};
