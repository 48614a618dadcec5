import type { Rule } from "eslint";

type Call = Extract<Rule.Node, { type: "CallExpression" }>;
type Member = Extract<Rule.Node, { type: "MemberExpression" }>;

/** The methods of ethers that wait with its subscriber for transactions. */
const METHODS: ReadonlySet<unknown> = new Set(["wait", "waitForDeployment", "waitForTransaction"]);
/** Matches the names that the project gives to an `AbortSignal`. */
const SIGNAL = /(signal|^until|^closing)$/i;

const MESSAGE =
  "While ethers waits for a transaction, one failed request causes an unhandled rejection. Send with sendCall, or " +
  "use mined or deployed from sdk/chain/mined.ts. Any other method named wait must take a signal as its last argument.";

function methodOf({ computed, property }: Member): unknown {
  if (property.type === "Literal") return property.value;
  return !computed && property.type === "Identifier" ? property.name : undefined;
}

/**
 * ESLint rule that reports calls of ethers' methods that wait for a transaction. Types would slow down the linter, so
 * it tells the project's own methods apart by their `AbortSignal`, which those of ethers do not take.
 */
export const ethersWaitRule: Rule.RuleModule = {
  create: (context) => ({
    "CallExpression > MemberExpression.callee"(callee: Member) {
      if (!METHODS.has(methodOf(callee))) return;
      const last = (callee.parent as Call).arguments.at(-1);
      const takesSignal = last !== undefined && SIGNAL.test(context.sourceCode.getText(last));
      const isAtomics = context.sourceCode.getText(callee.object) === "Atomics";
      if (!takesSignal && !isAtomics) context.report({ node: callee.property, message: MESSAGE });
    },
  }),
};
