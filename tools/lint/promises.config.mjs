// The rules for promises. They need types, which makes them too slow for `eslint.config.mjs`.
import { join } from "node:path";
import { defineConfig } from "eslint/config";
import tseslint from "typescript-eslint";

export default defineConfig(
  // Templates belong to other TypeScript projects, and AssemblyScript has no promises.
  {
    ignores: [
      "**/*.{js,cjs,mjs}",
      "**/*.d.{ts,cts}",
      "**/dist",
      "sdk/{template,*Template}",
      "sdk/rules/engine/assembly",
    ],
  },
  {
    files: ["**/*.{ts,tsx}"],
    extends: [tseslint.configs.base],
    languageOptions: {
      parserOptions: {
        project: ["tsconfig.json", "web/tsconfig.json", "web/tsconfig.node.json", "web/serviceWorker/tsconfig.json"],
        tsconfigRootDir: join(import.meta.dirname, "../.."),
      },
    },
    rules: {
      "@typescript-eslint/await-thenable": "error",
      "@typescript-eslint/no-floating-promises": "error",
      "@typescript-eslint/no-misused-promises": "error",
    },
  },
);
