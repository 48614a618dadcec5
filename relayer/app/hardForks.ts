import { isLocalChain } from "../../protocol/chains";
import { FORK_WATCH_MS, UnknownForks } from "../../runtime/chain/unknownForks";
import { documentLink } from "../../runtime/hints";
import { isoTime } from "../../runtime/isoTime";
import { systemClock } from "../../runtime/systemClock";
import type { ChainConfig } from "../config/config";
import type { Context } from "../role/role";

const guide = (): string => documentLink("docs/guides/operate/hard-forks.md");

/** Returns the warnings of `doctor` about unknown hard forks and about the fallback to an RPC quorum. */
export async function forkWarnings(chains: readonly ChainConfig[], signal: AbortSignal): Promise<readonly string[]> {
  const warnings = await Promise.all(
    chains.map(async (chain) => {
      const { responses, unknownAt } = await new UnknownForks(chain, systemClock).ask(signal);
      if (responses === 0 && !isLocalChain(chain.chainId)) {
        return [
          `${chain.name}: no RPC endpoint answered eth_config, so nothing warns you of hard forks. See ${guide()}`,
        ];
      }
      if (unknownAt === undefined) return [];
      const [verb, when] = 1_000 * unknownAt > systemClock.now() ? ["activates", "before then"] : ["activated", "now"];
      return [
        `${chain.name}: a hard fork that this version does not know ${verb} at ${isoTime(BigInt(unknownAt))}. ` +
          `Update the program ${when}, or add the fork to chains[${chain.name}].forks with time: ${unknownAt}. ` +
          `See ${guide()}`,
      ];
    }),
  );
  return [...warnings.flat(), ...fallbackWarnings(chains, "")].map((warning) => `! ${warning}`);
}

/**
 * Returns a warning for each chain that falls back to an RPC quorum.
 * @param metrics The running program's metrics in Prometheus text format, or an empty string. They reveal a fallback
 * that was removed from the configuration file without a restart.
 */
export function fallbackWarnings(chains: readonly ChainConfig[], metrics: string): readonly string[] {
  return chains.flatMap(({ name, chainId, quorumFallback }) => {
    const isRunning = new RegExp(`^relayer_quorum_fallback\\{.*chain="${chainId}".*\\} 1$`, "m").test(metrics);
    if (!quorumFallback && !isRunning) return [];
    const remedy = quorumFallback
      ? "Remove quorumFallback and restart as soon as the votes can be verified again."
      : "Restart the program to apply the removal of quorumFallback.";
    return [`${name}: validator votes are not verified, so a quorum of RPC providers can forge blocks. ${remedy}`];
  });
}

/** Reports unknown hard forks and the fallback to an RPC quorum in the metrics and the log, until `signal` aborts. */
export async function watchForks(
  chains: readonly ChainConfig[],
  { log, metrics, clock }: Pick<Context, "log" | "metrics" | "clock">,
  signal: AbortSignal,
): Promise<void> {
  const watched = chains.map((chain) => ({ chain, forks: new UnknownForks(chain, clock) }));
  const watch = async ({ chain, forks }: (typeof watched)[number]): Promise<void> => {
    const labels = { chain: `${chain.chainId}` };
    metrics.quorumFallback.set(labels, chain.quorumFallback ? 1 : 0);
    if (chain.quorumFallback) {
      log.warn({ chain: chain.name, quorum: chain.quorum }, "trusting an RPC quorum instead of validator votes");
    }
    const { responses, unknownAt } = await forks.ask(signal);
    if (responses > 0) metrics.unknownFork.set(labels, unknownAt ?? 0);
    if (unknownAt === undefined) return;
    log.warn({ chain: chain.name, activatesAt: isoTime(BigInt(unknownAt)), guide: guide() }, "unknown hard fork");
  };
  while (!signal.aborted) {
    await Promise.all(watched.map(watch));
    await clock.sleep(FORK_WATCH_MS, signal).catch(() => undefined);
  }
}
