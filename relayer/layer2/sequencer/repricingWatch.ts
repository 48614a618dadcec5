import { builtInForks } from "../../../protocol/bsc/forks";
import {
  FORK_WATCH_MS,
  RECENT_FORK_SECONDS,
  UnknownForks,
  type ForkedChain,
} from "../../../runtime/chain/unknownForks";
import type { Clock } from "../../../runtime/ports";
import type { EmitSequencer } from "./sequencerEvents";
import type { RepricingRisk } from "./execution/gasLimit";

/** Detects hard forks whose gas costs this version does not know. Such a fork could make a posted gas limit too low. */
export class RepricingWatch implements RepricingRisk {
  /** It is true until the RPC endpoints have been asked once. */
  isPossible = true;

  constructor(
    private readonly chain: ForkedChain & { readonly chainId: bigint },
    private readonly deps: { readonly clock: Clock; readonly emit: EmitSequencer },
  ) {}

  /** Runs until `signal` aborts. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock, emit } = this.deps;
    const forks = new UnknownForks(this.chain, clock);
    let reported: number | undefined;
    while (!signal.aborted) {
      const { unknownAt = this.configuredAt() } = await forks.ask(signal);
      if (signal.aborted) return;
      this.isPossible = unknownAt !== undefined;
      if (unknownAt !== reported) emit({ kind: "unknown_fork", activatesAt: unknownAt });
      reported = unknownAt;
      await clock.sleep(FORK_WATCH_MS, signal).catch(() => undefined);
    }
  }

  /** Returns the time of an upcoming or recent fork that only the configuration lists, which says nothing about gas. */
  private configuredAt(): number | undefined {
    const { chainId, forks } = this.chain;
    const builtIn = builtInForks(chainId);
    const since = this.deps.clock.now() / 1_000 - RECENT_FORK_SECONDS;
    const recent = forks.filter(({ time }) => time > since);
    return recent.find(
      ({ name, time }) =>
        !builtIn.some((known) => known.time === time || known.name.toLowerCase() === name.toLowerCase()),
    )?.time;
  }
}
