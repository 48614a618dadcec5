import * as z from "zod";
import { isLocalChain } from "../../protocol/chains";
import { RpcClient } from "../../runtime/chain/endpoints/rpc";
import { documentLink } from "../../runtime/hints";
import { isoTime } from "../../runtime/isoTime";
import type { ChainConfig } from "../config/config";
import type { Context } from "../role/role";

/** The interval at which RPC endpoints are asked for upcoming forks, and at which the warnings are logged again. */
const WATCH_MS = 600_000;
const guide = (): string => documentLink("docs/guides/operate/hard-forks.md");

/** The last second that `isoTime` can format, which is the end of the year 9999. */
const MAX_TIME = 253_402_300_799;
const scheduledFork = z.object({ activationTime: z.int().positive().max(MAX_TIME) }).nullish();
/** The parts of an `eth_config` response (EIP-7910) that describe the next and the last scheduled fork. */
const nodeConfig = z.object({ next: scheduledFork, last: scheduledFork });

/** What a chain's RPC endpoints report about its upcoming hard forks. */
export interface ForkReport {
  /** The number of endpoints that returned a valid `eth_config` response. */
  readonly responses: number;
  /** The activation time of the earliest fork that is neither built in nor configured, in Unix seconds. */
  readonly unknownAt: number | undefined;
}

/**
 * Asks all RPC endpoints of a chain for upcoming hard forks with `eth_config` (EIP-7910). A report from one endpoint is
 * enough, because providers update their nodes at different times. The responses never change how blocks are verified.
 */
export async function upcomingForks(chain: ChainConfig, signal: AbortSignal): Promise<ForkReport> {
  const settled = await Promise.allSettled(
    chain.endpoints.map(async ({ url }) =>
      nodeConfig.parse(await new RpcClient(url, chain.requestTimeoutMs).request("eth_config", [], signal)),
    ),
  );
  const responses = settled.flatMap((each) => (each.status === "fulfilled" ? [each.value] : []));
  const unknown = responses
    .flatMap(({ next, last }) => [next, last].flatMap((fork) => fork?.activationTime ?? []))
    .filter((time) => !chain.forks.some((fork) => fork.time === time));
  return { responses: responses.length, unknownAt: unknown.length === 0 ? undefined : Math.min(...unknown) };
}

/** Returns the warnings of `doctor` about upcoming hard forks and about the fallback to an RPC quorum. */
export async function forkWarnings(chains: readonly ChainConfig[], signal: AbortSignal): Promise<readonly string[]> {
  const warnings = await Promise.all(
    chains.map(async (chain) => {
      const { responses, unknownAt } = await upcomingForks(chain, signal);
      if (responses === 0 && !isLocalChain(chain.chainId)) {
        return [
          `${chain.name}: no RPC endpoint answered eth_config, so nothing warns you of hard forks. See ${guide()}`,
        ];
      }
      if (unknownAt === undefined) return [];
      return [
        `${chain.name}: a hard fork that this version does not know activates at ${isoTime(BigInt(unknownAt))}. ` +
          `Update the program before then, or add the fork to chains[${chain.name}].forks with time: ${unknownAt}. ` +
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
  const watch = async (chain: ChainConfig): Promise<void> => {
    const labels = { chain: `${chain.chainId}` };
    metrics.quorumFallback.set(labels, chain.quorumFallback ? 1 : 0);
    if (chain.quorumFallback) {
      log.warn({ chain: chain.name, quorum: chain.quorum }, "trusting an RPC quorum instead of validator votes");
    }
    const { responses, unknownAt } = await upcomingForks(chain, signal);
    // Keep the last value during an outage, so that the alert does not resolve.
    if (responses > 0) metrics.unknownFork.set(labels, unknownAt ?? 0);
    if (unknownAt === undefined) return;
    log.warn({ chain: chain.name, activatesAt: isoTime(BigInt(unknownAt)), guide: guide() }, "unknown hard fork ahead");
  };
  while (!signal.aborted) {
    await Promise.all(chains.map(watch));
    await clock.sleep(WATCH_MS, signal).catch(() => undefined);
  }
}
