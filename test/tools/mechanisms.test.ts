import { resolve } from "node:path";
import { expect } from "chai";
import { Linter } from "eslint";
import { parser } from "typescript-eslint";
import { mechanismsRule } from "../../tools/lint/mechanisms";

const CONFIG: Linter.Config = {
  files: ["**/*.ts"],
  languageOptions: { parser },
  plugins: { project: { rules: { mechanisms: mechanismsRule } } },
  rules: { "project/mechanisms": "error" },
};

function reportsOf(code: string, file = "services/toy/toy.ts"): readonly unknown[] {
  const path = resolve(__dirname, "../..", file);
  return new Linter().verify(code, CONFIG, path).map(({ ruleId }) => ruleId);
}

describe("mechanisms lint rule", () => {
  it("reports a new backoff, sleep, WebSocket client, HTTP client or lease", () => {
    for (const code of [
      "Math.min(FIRST_MS * 2 ** failures, MAX_MS)",
      "100 * Math.pow(2, attempt - 1)",
      "waitMs *= 2",
      "pause = Math.min(2 * pause, MAX_MS)",
      "await new Promise((resolve) => setTimeout(resolve, 5))",
      "new WebSocket(url)",
      "socket.onclose = reconnect",
      "await fetch(url)",
      "ask({ origin, fetcher: fetch })",
      'import { request } from "undici"',
      'import { get } from "node:https"',
      'import * as http from "node:http"',
      "sql`update jobs set until = clock_timestamp()`",
      'db.updateTable("jobs").set({ lease_until: now + 5 })',
    ]) {
      expect(reportsOf(code), code).to.deep.equal(["project/mechanisms"]);
    }
  });

  it("accepts other powers of two, HTTP servers, a browser's requests and each mechanism's own file", () => {
    for (const [code, file] of [
      ["2 ** LEVELS"],
      ['import { createServer, type IncomingMessage } from "node:http"'],
      ["await cache.fetch(id)"],
      ["await fetch(url)", "web/src/chain/rpc.ts"],
      ["firstMs * 2 ** retries", "sdk/backoff.ts"],
    ] as const) {
      expect(reportsOf(code, file), code).to.deep.equal([]);
    }
  });
});
