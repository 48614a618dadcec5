import js from "@eslint/js";
import tseslint from "typescript-eslint";

/** Imports of the relayer flow one way: each folder names those that it may use. */
const RELAYER_LAYERS = {
  base: [],
  chain: ["base"],
  store: ["base", "chain"],
  role: ["base", "chain", "store"],
  cassini: ["base", "chain", "store", "role"],
  watchtower: ["base", "chain", "store", "role"],
  rollup: ["base", "chain", "store", "role"],
  sequencer: ["base", "chain", "store", "role", "rollup"],
  layer2: ["base", "chain", "store", "role", "rollup", "sequencer"],
  index: ["base", "chain", "store", "cassini", "rollup", "sequencer"],
  web: ["base"],
};

const relayerLayers = Object.entries(RELAYER_LAYERS).map(([layer, below]) => ({
  files: [`relayer/${layer}/**/*.ts`],
  rules: {
    "no-restricted-imports": [
      "error",
      {
        patterns: [
          {
            regex: `^(\\.\\./)+(${["app", ...Object.keys(RELAYER_LAYERS)].filter((other) => other !== layer && !below.includes(other)).join("|")})/`,
            message: `relayer/${layer} may import ${below.length === 0 ? "no other folder" : below.join(", ")} of the relayer`,
          },
        ],
      },
    ],
  },
}));

const production = ["compiler", "deploy", "devnet", "protocol", "relayer", "scripts", "sdk", "studio", "tasks", "web"];

export default tseslint.config(
  {
    ignores: [
      ...["node_modules", "artifacts", "cache", ".coverage", "coverage", "typechain-types", "**/dist", ".data"],
      // AssemblyScript, which has other types.
      "sdk/rules/engine/assembly",
    ],
  },
  js.configs.recommended,
  ...tseslint.configs.recommended,
  {
    rules: {
      "@typescript-eslint/no-explicit-any": "error",
      "@typescript-eslint/no-unused-vars": ["error", { argsIgnorePattern: "^_", varsIgnorePattern: "^_" }],
      "no-restricted-syntax": ["error", { selector: "ExportDefaultDeclaration", message: "named exports only" }],
    },
  },
  ...relayerLayers,
  {
    files: production.map((folder) => `${folder}/**/*.{ts,tsx,mts}`),
    rules: { "max-lines-per-function": ["error", 70] },
  },
  { files: ["test/**/*.ts"], rules: { "@typescript-eslint/no-unused-expressions": "off" } },
  {
    files: ["hardhat.config.ts", "*.config.mjs", "**/*.mjs"],
    rules: { "no-restricted-syntax": "off" },
    languageOptions: { globals: { process: "readonly", console: "readonly", setTimeout: "readonly" } },
  },
  {
    files: ["protocol/**/*.ts"],
    rules: {
      "no-restricted-syntax": [
        "error",
        { selector: "AwaitExpression", message: "protocol/ is pure: no await" },
        { selector: "ExportDefaultDeclaration", message: "named exports only" },
      ],
    },
  },
);
