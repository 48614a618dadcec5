import js from "@eslint/js";
import tseslint from "typescript-eslint";
import { require } from "tsx/cjs/api";

const { LAYERS, layersRule } = require("./tools/lint/layers.ts", import.meta.url);
const { APPLICATION_LISTS } = require("./tools/lint/applications.ts", import.meta.url);
const { browserApisRule } = require("./tools/lint/browserApis.ts", import.meta.url);
const { ethersWaitRule } = require("./tools/lint/ethersWait.ts", import.meta.url);
const { terminalOutputRule } = require("./tools/lint/terminalOutput.ts", import.meta.url);
const { mechanismsRule } = require("./tools/lint/mechanisms.ts", import.meta.url);
const { hintsRule } = require("./tools/lint/hints.ts", import.meta.url);

/** Compressed forms that put several steps on one line. */
const COMPRESSED_SYNTAX = [
  {
    selector: ":matches(SpreadElement, JSXSpreadAttribute) > :matches(ObjectExpression, ArrayExpression)",
    message: "List these items directly. Spreading a literal turns off the check for unknown properties.",
  },
  {
    selector: "VariableDeclarator[id.type='ArrayPattern'] > ArrayExpression.init",
    message: "Declare each variable in its own statement.",
  },
  {
    selector: "VariableDeclarator[id.type='ArrayPattern'] > TSAsExpression.init > ArrayExpression[elements.length>1]",
    message: "Declare each variable in its own statement.",
  },
  {
    selector: "AssignmentExpression[left.type='ArrayPattern'] > ArrayExpression.right",
    message: "Assign each variable in its own statement.",
  },
  {
    selector: ":not(ExpressionStatement, ForStatement) > AssignmentExpression",
    message: "Do not use an assignment as a value. Write it as its own statement.",
  },
  { selector: "SequenceExpression", message: "Write separate statements instead of a comma expression." },
];

const RESTRICTED_SYNTAX = [
  ...COMPRESSED_SYNTAX,
  { selector: "ExportDefaultDeclaration", message: "named exports only" },
  {
    selector: "ImportDeclaration[source.value='zod'][importKind='value'] > ImportSpecifier[imported.name='z']",
    message: 'Write `import * as z from "zod"`. The named import puts all of zod, with its locales, into every bundle.',
  },
  {
    selector: "JSXAttribute[name.name=/^max[lL]ength$/]",
    message: "This attribute cuts off pasted text silently. Use limitLength from web/src/ui/longText.tsx.",
  },
];

const LENIENT_PARSER = {
  selector: "CallExpression[callee.name=/^parse(Ether|Units)$/]:not([arguments.0.type='Literal'])",
  message: "Use parseAmount from protocol/input, which is the one parser of amounts.",
};

/** A counted loop that retries a step, and returns as soon as it succeeds. */
const RETRY_LOOP = "ForStatement:has(IfStatement > ReturnStatement, TryStatement > BlockStatement > ReturnStatement)";
const OPEN_LOOP = `:matches(WhileStatement, DoWhileStatement, ForStatement:not([test]), ${RETRY_LOOP})`;
/** A loop that runs until it is told to stop generates load or plays an actor, and does not poll. */
const STOPPABLE = ":has(MemberExpression[property.name=/^(aborted|isStopped)$/])";
const PAUSE_NAME = "/^(delay|sleep|pause|setTimeout|setImmediate|waitForTimeout)$/";
const PAUSE_FORMS = [
  `[argument.callee.name=${PAUSE_NAME}]`,
  `[argument.callee.property.name=${PAUSE_NAME}]`,
  `[argument.callee.name="Promise"]:has(Identifier[name=${PAUSE_NAME}])`,
];
const POLLING_LOOP = {
  selector: `${OPEN_LOOP}:not(${STOPPABLE}) AwaitExpression:matches(${PAUSE_FORMS.join(", ")})`,
  message: "Wait with `until` from test/support/until.ts, which has a time limit and names the condition.",
};

export default tseslint.config(
  {
    ignores: [
      "node_modules",
      "artifacts",
      "cache",
      ".coverage",
      "coverage",
      "typechain-types",
      "**/dist",
      ".data",
      // AssemblyScript, which has other types.
      "sdk/rules/engine/assembly",
    ],
  },
  js.configs.recommended,
  ...tseslint.configs.recommended,
  {
    plugins: {
      project: {
        rules: {
          layers: layersRule,
          "browser-apis": browserApisRule(),
          "ethers-wait": ethersWaitRule,
          hints: hintsRule,
          mechanisms: mechanismsRule,
          "terminal-output": terminalOutputRule,
        },
      },
    },
    // ESLint discards its cache when the configuration changes, so the rule's tables must be a part of it.
    settings: { layers: Object.fromEntries(LAYERS), applications: APPLICATION_LISTS },
    rules: {
      "project/layers": "error",
      "project/ethers-wait": "error",
      "@typescript-eslint/no-explicit-any": "error",
      "@typescript-eslint/no-unused-vars": ["error", { argsIgnorePattern: "^_", varsIgnorePattern: "^_" }],
      "no-restricted-syntax": ["error", ...RESTRICTED_SYNTAX],
      curly: ["error", "multi-line"],
    },
  },
  {
    files: ["{protocol,sdk,runtime,relayer,services,web/src,devnet,tasks,examples}/**/*.{ts,tsx}"],
    rules: {
      "no-restricted-imports": [
        "error",
        {
          name: "ethers",
          importNames: ["Interface", "Contract"],
          message: "Calls through these classes are not type-checked. Use an ABI from protocol/abi instead.",
        },
      ],
    },
  },
  // In these folders, the rule checks the files that belong to one of its BROWSER_PROJECTS.
  { files: ["{protocol,sdk,web,examples}/**/*.{ts,tsx}"], rules: { "project/browser-apis": "error" } },
  {
    files: ["{protocol,runtime,relayer,services,deploy,devnet,tasks}/**/*.ts"],
    ignores: ["runtime/hints.ts"],
    rules: { "project/hints": "error" },
  },
  {
    files: ["{protocol,sdk,runtime,relayer,services,deploy,devnet,tasks,cli}/**/*.ts"],
    // A template becomes the user's own code.
    ignores: ["sdk/terminal.ts", "sdk/template/**"],
    rules: { "project/terminal-output": "error" },
  },
  {
    files: ["{sdk,runtime,relayer,services,deploy,tasks,cli,web/src}/**/*.{ts,tsx}"],
    rules: { "no-restricted-syntax": ["error", ...RESTRICTED_SYNTAX, LENIENT_PARSER] },
  },
  {
    files: ["{sdk,runtime,relayer,services,deploy,tasks,cli,web/src}/**/*.{ts,tsx}"],
    ignores: ["sdk/*[tT]emplate/**"],
    rules: { "project/mechanisms": "error" },
  },
  { files: ["test/**/*.ts"], rules: { "@typescript-eslint/no-unused-expressions": "off" } },
  {
    files: ["test/**/*.{ts,tsx}"],
    ignores: ["test/support/until.ts"],
    rules: { "no-restricted-syntax": ["error", ...RESTRICTED_SYNTAX, POLLING_LOOP] },
  },
  {
    files: ["hardhat.config.ts", "cli/hardhatConfig.ts", "docs/.vitepress/**/*.ts", "*.config.mjs", "**/*.mjs"],
    rules: { "no-restricted-syntax": ["error", ...COMPRESSED_SYNTAX] },
    languageOptions: { globals: { process: "readonly", console: "readonly", setTimeout: "readonly" } },
  },
  {
    // A task loads its heavy modules on use. `import()` would bypass the loader of TypeScript that Hardhat runs with.
    files: ["tasks/**/*.ts"],
    rules: { "@typescript-eslint/no-require-imports": ["error", { allow: ["^\\."] }] },
  },
  {
    files: ["tools/**/*.cjs"],
    rules: { "@typescript-eslint/no-require-imports": "off" },
    languageOptions: {
      sourceType: "commonjs",
      globals: { __dirname: "readonly", process: "readonly", console: "readonly" },
    },
  },
  {
    files: ["protocol/**/*.ts"],
    rules: {
      "no-restricted-syntax": [
        "error",
        ...RESTRICTED_SYNTAX,
        LENIENT_PARSER,
        { selector: "AwaitExpression", message: "protocol/ is pure: no await" },
      ],
    },
  },
  // The bundler provides an imported asset as a default export.
  { files: ["sdk/template/board/assets.d.ts"], rules: { "no-restricted-syntax": "off" } },
);
