import { expect } from "chai";
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { freePort } from "../../../../devnet/nodes/nodes";
import { builtProgram } from "../../../../tools/build/targets.cjs";
import { writeDeploymentFile } from "../../../support/deploymentFile";
import { temporaryFolder } from "../../../support/temporaryFolder";

interface Answer {
  readonly ok?: boolean;
  readonly error?: { readonly message: string; readonly code?: string };
}

const COMMANDS = [
  ["relayer", "status"],
  ["relayer", "doctor", "--skip-speed-check"],
  ["relayer", "costs", "--since", "7d"],
  ["site", "status"],
  ["site", "doctor"],
] as const;

/** Runs a command with `--json`, expects exit code 1, and parses all of its standard output. */
async function failed(config: string, program: "relayer" | "site", ...args: readonly string[]): Promise<Answer> {
  const words = [await builtProgram(program), ...args, "--config", config, "--json"];
  const env = { ...process.env, NODE_OPTIONS: "" };
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { encoding: "utf8", env });
  expect(status, stderr).to.equal(1);
  return JSON.parse(stdout) as Answer;
}

describe("--json of the relayer's and the site's reports", () => {
  let invalid: string;
  let unreachable: string;

  before(async () => {
    const folder = temporaryFolder("reports-");
    invalid = join(folder, "invalid.yaml");
    writeFileSync(invalid, "chains: 7\n");
    const rpcUrls = [`http://127.0.0.1:${await freePort()}`];
    const chains = [{ name: "home", deployment: writeDeploymentFile(31_337), rpcUrls }];
    unreachable = join(folder, "relayer.yaml");
    writeFileSync(unreachable, stringify({ operator: "one", chains, api: { port: await freePort() } }));
  });

  for (const [program, ...args] of COMMANDS) {
    it(`${program} ${args[0]} prints one error object for an invalid configuration or an unknown flag`, async () => {
      expect((await failed(invalid, program, ...args)).error?.code).to.equal("CONFIG_INVALID");
      expect((await failed(invalid, program, ...args, "--unheard-of")).error?.message).to.contain("--unheard-of");
    });

    if (program === "site") continue;
    it(`${program} ${args[0]} prints one report that is not ok if the chain is unreachable`, async () => {
      expect((await failed(unreachable, program, ...args)).ok).to.equal(false);
    });
  }

  it("relayer costs prints one error object if --since is missing or invalid", async () => {
    for (const flags of [[], ["--since", "7"]]) {
      expect((await failed(unreachable, "relayer", "costs", ...flags)).error?.message).to.contain("--since");
    }
  });
});
