import { execFile } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect } from "chai";
import { createHttpApi } from "../../runtime/http/httpApi";
import { createLog } from "../../runtime/log/log";
import { serveMetrics } from "../../runtime/metrics/httpMetrics";
import { Metrics } from "../../runtime/metrics/metrics";
import { sourceCommit } from "../../tools/build/sourceCommit.cjs";
import { temporaryFolder } from "../support/temporaryFolder";

const { version } = JSON.parse(readFileSync("package.json", "utf8")) as { readonly version: string };

/** Runs a program that serves nothing, with only errors in its log, and returns its output. */
async function outputOf(...args: string[]): Promise<string> {
  const script = join(temporaryFolder("version-"), "program.cjs");
  writeFileSync(
    script,
    `const { Command } = require(${JSON.stringify(require.resolve("commander"))});
    const { runCommand, serve } = require(${JSON.stringify(require.resolve("../../runtime/command"))});
    const start = async (log) => (log.error("later"), { parts: [], closables: [] });
    runCommand(new Command().action(() => serve({ operator: "test", level: "error" }, start)));`,
  );
  const env = { ...process.env, SOURCE_COMMIT: "3fa9c1d07b2e" };
  return (await promisify(execFile)(process.execPath, ["--import", "tsx", script, ...args], { env })).stdout;
}

describe("Version reporting", () => {
  it("prints the version and commit for --version, and in the first log line even at log level error", async () => {
    expect(await outputOf("--version")).to.equal(`${version} (commit 3fa9c1d07b2e)\n`);
    const [first] = (await outputOf()).split("\n");
    expect(JSON.parse(first as string)).to.include({ version, commit: "3fa9c1d07b2e" });
  });

  it("exposes the version in the gamenet_build_info metric of relayers and services", async () => {
    const api = createHttpApi([], createLog({ operator: "test", level: "silent" }, process.stdout));
    serveMetrics(api);
    const service = await fetch(`${await api.listen({ host: "127.0.0.1", port: 0 })}/metrics`);
    const texts = [await new Metrics().registry.metrics(), await service.text()];
    await api.close();
    for (const text of texts) expect(text).to.contain(`gamenet_build_info{version="${version}",commit="`);
  });

  it("reports no Git commit for a folder that is not the root of a repository", () => {
    expect(sourceCommit("runtime")).to.equal(process.env.SOURCE_COMMIT || undefined);
  });
});
