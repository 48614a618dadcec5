import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { ZeroAddress } from "ethers";
import { declaredHoldings } from "../../../protocol/apps/distribution/declaredHoldings";
import { parseDistribution } from "../../../protocol/apps/distribution/distributionFile";
import { decodeText } from "../../../protocol/input/decodeText";
import { mined } from "../../../sdk/chain/mined";
import { ACCOUNTS } from "../../network";
import type { Seeding } from "../../seeding";

const TABLE = resolve(__dirname, "../../../examples/tokens/chaos.yaml");
const TOKEN = { name: "Chaos", symbol: "CHAOS", decimals: 18 } as const;

/**
 * Creates the CHAOS token with its example allocations, as `qsc:create --allocations` does. The issuer was
 * already certified when it created GOLD.
 */
export async function seedDistribution({ network: { home, artifacts } }: Seeding): Promise<void> {
  const { distributions, qscFactory } = home.deployment;
  if (distributions === undefined) {
    throw new Error(
      "cannot create the sample token distribution, because Distributions is not deployed on the home chain",
    );
  }
  const issuer = home.account(ACCOUNTS.issuer);
  const now = (await home.provider.getBlock("latest"))?.timestamp ?? 0;
  const table = decodeText(await readFile(TABLE));
  const { supply, allocations } = parseDistribution(table, TOKEN.decimals, now);
  const declared = await mined(distributions.connect(issuer).declare(TOKEN.symbol, [...allocations]));
  const roles = { admin: issuer, adminDelay: 0, freezer: issuer, pauser: issuer, banker: ZeroAddress, linker: issuer };
  const params = {
    ...TOKEN,
    homeChainId: home.node.chainId,
    cap: supply,
    roles,
    holdings: declaredHoldings(declared?.logs ?? []),
  };
  await mined(qscFactory.connect(issuer).createQSC(params, (await artifacts("QSC")).bytecode));
}
