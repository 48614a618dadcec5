import { parseEther, toQuantity } from "ethers";
import { mined } from "../../sdk/chain/mined";
import { Mutex } from "../../sdk/mutex";
import { AMPLE_GAS } from "../economy";
import { ACCOUNTS, type LocalChains } from "../network";
import { buryStateChanges } from "../nodes/nodes";
import type { LocalTokens } from "../tokens";

/** The amounts that one faucet request sends. The BNB is enough to stake one cellular node and one core node. */
const GIFT = {
  home: parseEther("110"),
  remote: parseEther("10"),
  cos: parseEther("10000"),
  token: parseEther("100"),
} as const;
/** The number of requests that the faucet is funded for. */
const GIFTS = 5_000n;

/**
 * Funds the faucet with native tokens, GOLD and FROST. Call it before the relayers start, because it changes balances
 * outside of a block.
 */
export async function fillFaucet({ home, remote }: LocalChains, { gold, frost }: LocalTokens): Promise<void> {
  const faucet = await home.account(ACCOUNTS.faucet).getAddress();
  for (const { node } of [home, remote]) {
    await node.rpc("hardhat_setBalance", [faucet, toQuantity(GIFTS * GIFT.home)]);
    await buryStateChanges(node);
  }
  for (const token of [gold.home, frost.home]) {
    await mined(token.connect(home.account(ACCOUNTS.alice)).transfer(faucet, GIFTS * GIFT.token, AMPLE_GAS));
  }
}

/** Sends an account native tokens on both chains, and COS, GOLD and FROST on the home chain. */
export async function giveTestFunds(
  { home, remote }: LocalChains,
  { gold, frost, cos }: LocalTokens,
  to: string,
): Promise<void> {
  const atHome = home.account(ACCOUNTS.faucet);
  const atRemote = remote.account(ACCOUNTS.faucet);
  // Reset the nonces, because an earlier request that failed may have left a gap.
  for (const faucet of [atHome, atRemote]) faucet.reset();
  const sent = [
    await atHome.sendTransaction({ to, value: GIFT.home }),
    await atRemote.sendTransaction({ to, value: GIFT.remote }),
    await cos.home.connect(atHome).transfer(to, GIFT.cos, AMPLE_GAS),
    await gold.home.connect(atHome).transfer(to, GIFT.token, AMPLE_GAS),
    await frost.home.connect(atHome).transfer(to, GIFT.token, AMPLE_GAS),
  ];
  await Promise.all(sent.map(mined));
}

type Give = (address: string) => Promise<void>;

/**
 * Makes the faucet serve one request at a time, because its transactions share a nonce. Requests for example data enter
 * the queue one by one, so a user waits for at most one of them.
 */
export function queueRequests(give: Give): { readonly forUser: Give; readonly forExamples: Give } {
  const all = new Mutex();
  const examples = new Mutex();
  const forUser: Give = (address) => all.runExclusive(() => give(address));
  return { forUser, forExamples: (address) => examples.runExclusive(() => forUser(address)) };
}
