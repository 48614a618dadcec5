import { id } from "ethers";
import { startGeth } from "../../devnet/nodes/nodes";
import { accountOf } from "../../test/support/localAccounts";
import { businessParameters, homeParameters } from "../../test/support/scenes/deployment";
import { checkBridges } from "./checkBridges";
import { checkGames } from "./checkGames";
import { connectGeth, deployChecked } from "./gethChain";

// Entry point of `npm run repricing -- <path to geth>`. It deploys the contracts on geth, first with the Osaka rules and
// then with the Amsterdam rules, and exercises the remedies that `docs/security/bounds.md` lists for fixed gas amounts.

/** The gas limit of blocks, which must allow for the largest deployment transaction. */
const BLOCK_GAS = 100_000_000;

async function check(program: string, isAmsterdam: boolean): Promise<void> {
  const funded = [accountOf(0).address, accountOf(1).address];
  const node = await startGeth({ program, chainId: 31_337, isAmsterdam, blockGas: BLOCK_GAS, funded });
  try {
    const chain = connectGeth(node);
    const changes = { delays: { admin: 2n, lanes: 2n, timelock: 2n } };
    const remote = await deployChecked(chain, "remote chain", await businessParameters(changes));
    await checkBridges(chain, remote);
    const salt = id("home");
    await checkGames(chain, await deployChecked(chain, "home chain", await homeParameters({ ...changes, salt })));
    chain.provider.destroy();
  } finally {
    await node.stop();
  }
}

async function main(program: string | undefined): Promise<void> {
  if (program === undefined) throw new Error("Usage: npm run repricing -- <path to geth 1.17.11 or later>");
  for (const fork of ["Osaka", "Amsterdam"]) {
    console.log(fork);
    await check(program, fork === "Amsterdam");
  }
}

main(process.argv[2]).catch((error: unknown) => {
  console.error(error);
  process.exit(1);
});
