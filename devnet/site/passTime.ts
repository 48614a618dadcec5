import { setTimeout as delay } from "node:timers/promises";
import { dataSlice, toBeHex, zeroPadValue } from "ethers";
import { ASSET } from "../../sdk/layer2/rollupClient";
import { AMPLE_GAS } from "../economy";
import { ACCOUNTS, type LocalChains, type LocalNetwork } from "../network";

const POLL_MS = 250;
const TIMEOUT_MS = 120_000;
/** Storage slot of `Liveness.openPeriod`. */
const OPEN_PERIOD_SLOT = "0x0";
/** Storage slot whose first four bytes are `Liveness._unpaidChecks`. */
const UNPAID_CHECKS_SLOT = "0x1";
/** Periods that the relayers close after a move of the clock. */
const CLOSED_PERIODS = 2n;

/**
 * Moves both chains' clocks ahead by more than a week, and makes up for what relayers and sequencer would have done
 * meanwhile. Resolves when rewards, messages and layer 2 work again.
 * @param onMoved Is told each move, in seconds.
 */
export async function passTime(
  network: LocalNetwork,
  seconds: number,
  onMoved: (seconds: number) => void,
): Promise<void> {
  const move = async (by: number): Promise<void> => {
    // Away first: it refuses an epoch that ends more than a week after its own time.
    for (const { node } of [network.remote, network.home]) {
      await node.rpc("evm_increaseTime", [by]);
      await node.rpc("evm_mine");
    }
    onMoved(by);
  };
  // Challengers freeze a rollup that was silent for days, so they must not run until there is a batch of the new time.
  // They are restarted instead of paused, because Windows has no signal that pauses a process.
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

/** Both signer sets have expired. The relayers publish a new one at home; away only the multisig can restore it. */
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
  // Tasks use this account, too.
  multisig.reset();
  const data = gateway.interface.encodeFunctionData("restoreEpoch", [await latest()]);
  await (await accessManager.connect(multisig).schedule(gateway, data, 0)).wait();
  await move(Number(parameters.delays.timelock));
  await (await accessManager.connect(multisig).execute(gateway, data, AMPLE_GAS)).wait();
}

/**
 * Rewards are settled once all periods are closed, one per transaction, and two years have a million local periods.
 * So this writes the counter; the relayers close the last ones, which pays for the whole time. No sample counts for it:
 * a validator that had no time to add its signature before a move would be absent for the whole time.
 */
async function skipPeriods({ home }: LocalChains, move: (seconds: number) => Promise<void>): Promise<void> {
  const [liveness, delegation] = [present(home.deployment.liveness), present(home.deployment.delegation)];
  const address = await liveness.getAddress();
  await move(Number((CLOSED_PERIODS + 1n) * (await liveness.PERIOD())));
  const period = (await delegation.currentRewardEpoch()) - CLOSED_PERIODS;
  const others = dataSlice(await home.provider.getStorage(address, UNPAID_CHECKS_SLOT), 4);
  await home.node.rpc("hardhat_setStorageAt", [address, UNPAID_CHECKS_SLOT, zeroPadValue(others, 32)]);
  await home.node.rpc("hardhat_setStorageAt", [address, OPEN_PERIOD_SLOT, toBeHex(period, 32)]);
  // The latest block's state no longer matches its root: bury it before it is the final one for long.
  for (let blocks = 0; blocks < 3; blocks++) await home.node.rpc("evm_mine");
  await until("the validators' rewards", async () => (await delegation.nextRewardEpoch()) > period);
}

/** Makes the sequencer post, by a deposit, and waits until the batch is in a final block. */
async function postBatch({ home }: LocalChains): Promise<void> {
  const { rollup, vault } = present(home.deployment.rollup);
  const faucet = home.account(ACCOUNTS.faucet);
  faucet.reset();
  const value = 1n + (await rollup.depositPrice());
  await (await vault.connect(faucet).deposit(ASSET.BNB, 1n, faucet, 0, { ...AMPLE_GAS, value })).wait();
  const { queueLength } = await rollup.head();
  await until("a batch of layer 2", async () => (await rollup.head({ blockTag: "finalized" })).queue >= queueLength);
}

/** Polls until `isDone`; throws after two minutes. */
export async function until(what: string, isDone: () => Promise<boolean>, timeoutMs = TIMEOUT_MS): Promise<void> {
  const deadline = performance.now() + timeoutMs;
  while (!(await isDone())) {
    if (performance.now() > deadline) throw new Error(`not seen within ${timeoutMs / 1_000} s: ${what}`);
    await delay(POLL_MS);
  }
}

function present<Part>(part: Part | null | undefined): Part {
  if (part === undefined || part === null) throw new Error("the home chain is not whole");
  return part;
}
