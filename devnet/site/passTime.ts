import { setTimeout as delay } from "node:timers/promises";
import { dataSlice, toBeHex, zeroPadValue } from "ethers";
import { mined } from "../../sdk/chain/mined";
import { ASSET, RollupClient } from "../../sdk/layer2/rollupClient";
import { AMPLE_GAS } from "../economy";
import { ACCOUNTS, type LocalChains, type LocalNetwork } from "../network";

const POLL_MS = 250;
const TIMEOUT_MS = 120_000;
/** Storage slot of `Liveness.openPeriod`. */
const OPEN_PERIOD_SLOT = "0x0";
/** Storage slot whose first four bytes are `Liveness._unpaidChecks`. */
const UNPAID_CHECKS_SLOT = "0x1";
/** The number of reward periods that are left for the relayers to close after the clock has been moved. */
const CLOSED_PERIODS = 2n;

/**
 * Moves both chains' clocks forward by more than a week, and catches up on the work that the relayers and the sequencer
 * would have done in that time. Resolves when rewards, cross-chain messages and layer 2 work again.
 * @param onMoved Called with the number of seconds each time the clocks are moved.
 */
export async function passTime(
  network: LocalNetwork,
  seconds: number,
  onMoved: (seconds: number) => void,
): Promise<void> {
  const move = async (by: number): Promise<void> => {
    // Move the remote chain first, because it rejects an epoch that expires more than a week after its own time.
    for (const { node } of [network.remote, network.home]) {
      await node.rpc("evm_increaseTime", [by]);
      await node.rpc("evm_mine");
    }
    onMoved(by);
  };
  // Challengers freeze a rollup that has had no batch for days, so stop them until a batch is posted at the new time.
  // They are restarted instead of paused, because Windows cannot pause a process.
  const running = network.relayers.filter((relayer) => relayer.isRunning());
  await Promise.all(running.map((relayer) => relayer.kill()));
  try {
    await move(seconds);
    await postBatch(network);
  } finally {
    await Promise.all(running.map((relayer) => relayer.start()));
  }
  await restoreSigners(network, move);
  await skipPeriods(network, move);
}

/**
 * Renews the signer sets of both chains, which expired when the clocks moved. The relayers publish a new set on the
 * home chain, but only the multisig can restore it on the remote chain.
 */
async function restoreSigners({ home, remote }: LocalChains, move: (seconds: number) => Promise<void>): Promise<void> {
  const registry = present(home.deployment.validatorRegistry);
  const { timestamp } = present(await home.provider.getBlock("latest"));
  const latest = async () => {
    const epoch = await registry.latestEpoch();
    const { validUntil, signers } = await registry.epochRecord(epoch);
    return { epoch, validUntil, signers: [...signers] };
  };
  await until("a new epoch", async () => (await latest()).validUntil > timestamp);

  const { accessManager, gateway, parameters } = remote.deployment;
  const multisig = remote.account(ACCOUNTS.multisig);
  // Reset the nonce, because Hardhat tasks use this account too.
  multisig.reset();
  const data = gateway.interface.encodeFunctionData("restoreEpoch", [await latest()]);
  await mined(accessManager.connect(multisig).schedule(gateway, data, 0));
  await move(Number(parameters.delays.timelock));
  await mined(accessManager.connect(multisig).execute(gateway, data, AMPLE_GAS));
}

/**
 * Skips the reward periods that elapsed when the clocks moved. Rewards are only paid once all periods are closed, which
 * takes one transaction each, and two years contain a million local periods. This function therefore writes the period
 * counter directly to storage. The relayers then close the last periods, which pays the rewards for the whole time.
 *
 * It also clears the count of unpaid liveness checks. Otherwise, a validator that had no time to add its signature
 * before the clocks moved would count as offline for the whole time.
 */
async function skipPeriods({ home }: LocalChains, move: (seconds: number) => Promise<void>): Promise<void> {
  const liveness = present(home.deployment.liveness);
  const delegation = present(home.deployment.delegation);
  const address = await liveness.getAddress();
  await move(Number((CLOSED_PERIODS + 1n) * (await liveness.PERIOD())));
  const period = (await delegation.currentRewardEpoch()) - CLOSED_PERIODS;
  const others = dataSlice(await home.provider.getStorage(address, UNPAID_CHECKS_SLOT), 4);
  await home.node.rpc("hardhat_setStorageAt", [address, UNPAID_CHECKS_SLOT, zeroPadValue(others, 32)]);
  await home.node.rpc("hardhat_setStorageAt", [address, OPEN_PERIOD_SLOT, toBeHex(period, 32)]);
  // The latest block's state no longer matches its state root, so mine past it before it stays the finalized block.
  for (let blocks = 0; blocks < 3; blocks++) await home.node.rpc("evm_mine");
  await until("the validators' rewards", async () => (await delegation.nextRewardEpoch()) > period);
}

/** Makes a deposit so that the sequencer posts a batch, and waits until that batch is in a finalized block. */
async function postBatch({ home }: LocalChains): Promise<void> {
  const { rollup, vault } = present(home.deployment.rollup);
  const faucet = home.account(ACCOUNTS.faucet);
  faucet.reset();
  const client = new RollupClient(
    { rollup: await rollup.getAddress(), vault: await vault.getAddress() },
    home.provider,
  );
  await client.requireDeposit({ asset: ASSET.BNB, amount: 1n });
  const value = 1n + (await rollup.depositPrice());
  await mined(vault.connect(faucet).deposit(ASSET.BNB, 1n, faucet, 0, { ...AMPLE_GAS, value }));
  const { queueLength } = await rollup.head();
  await until("a batch of layer 2", async () => (await rollup.head({ blockTag: "finalized" })).queue >= queueLength);
}

/** Polls until `isDone` returns true. Throws after `timeoutMs`, which defaults to two minutes. */
export async function until(what: string, isDone: () => Promise<boolean>, timeoutMs = TIMEOUT_MS): Promise<void> {
  const deadline = performance.now() + timeoutMs;
  while (!(await isDone())) {
    if (performance.now() > deadline) throw new Error(`timed out after ${timeoutMs / 1_000} s waiting for: ${what}`);
    await delay(POLL_MS);
  }
}

function present<Part>(part: Part | null | undefined): Part {
  if (part === undefined || part === null) {
    throw new Error("cannot advance time, because a required contract or block is missing on the home chain");
  }
  return part;
}
