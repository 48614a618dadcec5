import { Wallet, parseEther } from "ethers";
import { ACCOUNTS, type LocalChain, type LocalNetwork } from "../../../devnet/network";
import { until } from "../../../devnet/site/passTime";
import type { LinkedToken } from "../../../devnet/tokens";
import { bridgeToken } from "../../../devnet/traffic/traffic";
import { SdkError } from "../../../sdk/errors";
import { L2Account } from "../../../sdk/layer2/l2Account";
import { walletSigner } from "../../../sdk/layer2/l2Signer";
import { ASSET, RollupClient } from "../../../sdk/layer2/rollupClient";
import { SequencerApi } from "../../../sdk/layer2/sequencerApi";

/** The traffic of one round. Messages are sent in both directions. */
const MESSAGES = 4;
const TRANSFERS = 24;
const DEPOSIT = parseEther("0.01");

/** How long any step may take. It is generous, because the speed of the machine must not decide the result. */
const TIMEOUT_MS = 600_000;

/** Waits for a condition, and treats a request to the sequencer that times out as a reason to ask again. */
function waitFor(what: string, isDone: () => Promise<boolean>): Promise<void> {
  const unlessBusy = (error: unknown): boolean => {
    if (error instanceof SdkError && error.code === "SEQUENCER_UNAVAILABLE") return false;
    throw error;
  };
  return until(what, () => isDone().catch(unlessBusy), TIMEOUT_MS);
}

/** One round of traffic. It resolves when that traffic has been processed. */
export type Round = () => Promise<void>;

/** Bridges tokens in both directions, and waits for the acknowledgments. */
export async function messageTraffic(network: LocalNetwork, token: LinkedToken): Promise<Round> {
  const { home, remote } = network;
  const send = async (from: LocalChain, to: LocalChain): Promise<void> => {
    await Promise.all(Array.from({ length: MESSAGES }, () => bridgeToken(token, from, to, network)));
    await waitFor(`the acknowledgments on ${from.name}`, async () => {
      const { ackSeq, outSeq } = await from.deployment.gateway.laneState(to.node.chainId);
      return ackSeq === outSeq;
    });
  };
  // The remote chain has no tokens until some have been bridged to it.
  await send(home, remote);
  return async () => void (await Promise.all([send(home, remote), send(remote, home)]));
}

/** Makes a deposit and some transfers between the same two players, and waits until their batches are posted. */
export async function rollupTraffic({ home, sequencerUrl }: LocalNetwork): Promise<Round> {
  const contracts = home.deployment.rollup;
  if (contracts === undefined || sequencerUrl === undefined) throw new Error("the local network has no layer 2");
  const venue = { chainId: BigInt(home.node.chainId), rollup: await contracts.rollup.getAddress() };
  const client = new RollupClient({ ...venue, vault: await contracts.vault.getAddress() }, home.provider);
  const api = new SequencerApi(sequencerUrl, fetch);
  const payer = Wallet.createRandom();
  const receiver = Wallet.createRandom().address;
  const deposit = async (balance: number): Promise<void> => {
    const entry = await client.deposit(home.account(ACCOUNTS.faucet), ASSET.BNB, DEPOSIT, payer.address, balance);
    await waitFor("the deposit", async () => (await api.info()).pending.queue > entry);
  };
  await deposit(0);
  const [account] = await L2Account.of(api, await walletSigner(payer, venue));
  const from = (await account?.balance(ASSET.BNB))?.index;
  if (account === undefined || from === undefined) throw new Error("the deposit did not open an account on layer 2");
  account.resendMs = TIMEOUT_MS;
  let last = await account.transferToNew(from, receiver, 1n, ASSET.BNB);
  const to = last.leaves[1] as number;
  const posted = (): Promise<void> => waitFor("the batch", async () => (await api.info()).posted >= last.batch);
  await posted();
  return async () => {
    await deposit(from);
    for (let i = 0; i < TRANSFERS; i++) last = await account.transfer(from, to, 1n, { receiver, asset: ASSET.BNB });
    await posted();
  };
}

/** Waits until the signer sets of both chains remain valid for `seconds`, which needs the relayers to renew them. */
export function signersValidFor({ home, remote }: LocalNetwork, seconds: number): Promise<void> {
  return waitFor("a new epoch", async () => {
    const { gateway } = remote.deployment;
    const validUntil = await gateway.epochValidUntil(await gateway.currentEpoch());
    return Number(validUntil) > ((await home.provider.getBlock("latest"))?.timestamp ?? Infinity) + seconds;
  });
}
