import { checkableContracts } from "../../protocol/releases/codeMismatch";
import { screenFor } from "../../runtime/chain/contractCheck";
import { DiskReserve } from "../../runtime/files/diskReserve";
import { listen } from "../../runtime/http/listen";
import { untilAborted, type Closable, type Started, type Work } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import { repeat } from "../../runtime/async/loop";
import { untilNextPoll } from "../../runtime/async/polls";
import type { Clock } from "../../runtime/ports";
import { systemClock } from "../../runtime/systemClock";
import { createLedgerCrypto } from "../../relayer/layer2/signatures/ledgerCrypto";
import { buildIndexerApi } from "./api/indexerServer";
import { isDeployed } from "./app";
import { APPS } from "./apps/apps";
import { ChainFollower } from "./chains/chainFollower";
import { ChainSource } from "./chainSource";
import { CONTRACTS } from "./chains/contracts";
import { DiskGuard } from "./layer2/diskGuard";
import { followLayer2 } from "./layer2/followLayer2";
import { HomeState } from "./chains/homeState";
import type { IndexerConfig } from "./indexerConfig";
import { openIndexed } from "./database/openIndexed";

/** The contracts whose rules the indexer applies. It only decodes the logs of the others, which the site checks. */
const CHECKED = ["Gateway", "Rollup"];
const MAX_BACKOFF_POLLS = 10;
/** The home chain's computed state (see `HomeState`) is read once per this many polling intervals. */
const POLLS_PER_STATE = 10;

/** Does some of a loop's work, and returns true if more is waiting. */
type Step = (signal: AbortSignal) => Promise<boolean | void>;

/**
 * Opens the indexer's database and starts its API server. The returned `parts` are the tasks that follow the chains.
 */
export async function startIndexer(config: IndexerConfig, log: Log, clock: Clock = systemClock): Promise<Started> {
  const { pollMs } = config;
  const opening = config.chains.map(async (chain) => {
    const checked = config.follow
      ? checkableContracts({ contracts: chain.contracts }).filter(({ name }) => CHECKED.includes(name))
      : [];
    const screen = await screenFor({ ...chain, chainId: BigInt(chain.chainId) }, checked, log);
    return new ChainSource(chain, { pollMs, clock }, screen);
  });
  const chains = await Promise.all(opening);
  const home = chains.find(({ config: { contracts } }) => contracts.ValidatorRegistry ?? contracts.Rollup);
  const onIdleError = (error: Error): void => log.warn({ error }, "store connection failed");
  const store = await openIndexed(config.store, config.chains, onIdleError);
  const closables: Closable[] = [{ name: "store", close: () => store.close() }];
  const loop = (message: string, everyMs: number, step: Step): Work => {
    const retryOptions = {
      clock,
      maxBackoffMs: MAX_BACKOFF_POLLS * pollMs,
      onError: (error: unknown) => log.warn({ error }, message),
    };
    return (signal) =>
      repeat(
        async () => void ((await step(signal)) || (await clock.sleep(untilNextPoll(clock, everyMs), signal))),
        retryOptions,
        signal,
      );
  };
  try {
    const followers = config.follow ? chains.map((chain) => new ChainFollower(chain, { store, clock })) : [];
    const disk = new DiskGuard(new DiskReserve(config.directory, config), store, log);
    const whileRoom =
      (step: Step): Step =>
      async (signal) =>
        disk.paused !== "everything" && step(signal);
    const parts: Work[] = followers.flatMap((follower) => [
      loop(
        "failed to read chain",
        pollMs,
        whileRoom((signal) => follower.step(signal)),
      ),
      loop(
        "failed to backfill added contracts",
        POLLS_PER_STATE * pollMs,
        whileRoom((signal) => follower.backfill(signal)),
      ),
      loop("failed to read latest blocks", pollMs, (signal) => follower.pollSeen(signal)),
    ]);
    if (config.follow) parts.push(loop("failed to make room on the disk", pollMs, () => disk.step()));
    if (config.follow && home !== undefined) {
      const state = new HomeState(home, store);
      parts.push(loop("failed to read validators", POLLS_PER_STATE * pollMs, (signal) => state.read(signal)));
      for (const { failure, step } of APPS.flatMap((each) => (isDeployed(each, config) ? (each.loops ?? []) : []))) {
        parts.push(loop(failure, pollMs, (signal) => step(home, { store, clock, log }, signal)));
      }
      parts.push(...(await followLayer2(home, { config, store, disk, clock, log }, closables)));
    }
    const seen = () => followers.flatMap((follower) => follower.seen);
    const crypto = await createLedgerCrypto();
    const abis = Object.values(CONTRACTS).map(({ abi }) => abi);
    const app = buildIndexerApi({ config, store, chains, home, clock, seen, crypto, abis, disk }, log);
    closables.unshift({ name: "api", close: () => app.close() });
    const address = await listen(app, config, "indexer.port");
    return { address, parts: [...parts, untilAborted], closables };
  } catch (cause) {
    for (const closable of closables) await closable.close();
    throw cause;
  }
}
