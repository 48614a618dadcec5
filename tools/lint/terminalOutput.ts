import type { Rule } from "eslint";

type Member = Extract<Rule.Node, { type: "MemberExpression" }>;

/** Matches the ways to write to the terminal, whether they are called or passed on. */
const OUTPUT = /^((globalThis\.)?console\.\w+|(process\.)?std(out|err)\.(write|end))$/;

const MESSAGE = "Other people's text could control the terminal. Use print or printError from sdk/terminal.ts.";

/** ESLint rule that reports output that does not pass through `sdk/terminal.ts`. */
export const terminalOutputRule: Rule.RuleModule = {
  create: (context) => ({
    MemberExpression(node: Member) {
      if (OUTPUT.test(context.sourceCode.getText(node))) context.report({ node, message: MESSAGE });
    },
  }),
};
