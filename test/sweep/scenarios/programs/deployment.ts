import { join } from "node:path";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import { REMOTE_LANE, attesters, deployHome } from "../../../support/scenes/deployment";
import { runtimeOf } from "../../harness/runtimeOf";
import type { Scenario } from "../../harness/scenario";

/** A contract that is found on the chain is saved without its transaction. */
const withoutTransactions = (_name: string, text: string): string =>
  JSON.stringify(
    JSON.parse(text, (key, value: unknown) => (["transaction", "commit"].includes(key) ? undefined : value)),
  );

/** The smallest deployment that has creations, roles, a lane with fees and the handover is that of a remote chain. */
export const DEPLOYMENT: Scenario = {
  command: "deploy",
  async prepare(folder) {
    await deployHome();
    const settings = {
      APPS: "none",
      GENESIS_EPOCH: "1",
      GENESIS_VALID_UNTIL: `${(await time.latest()) + 86_400}`,
      GENESIS_SIGNERS: attesters()
        .map(({ address }) => address)
        .join(),
      LANES: `${REMOTE_LANE.chainId}:${REMOTE_LANE.gateway}`,
      LANE_FEES: "1:1:1",
    };
    Object.assign(process.env, settings);
    const args = { deployment: join(folder, "deployment.json"), from: "17", noCompile: true, quiet: true };
    return {
      run: (program, flags) => runtimeOf(program).run("deploy", { ...args, ...flags }),
      normalizeFile: withoutTransactions,
      async close() {
        for (const key of Object.keys(settings)) delete process.env[key];
      },
    };
  },
};
