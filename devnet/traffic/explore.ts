import { setTimeout as delay } from "node:timers/promises";
import type { IndexedMessage, Page, WholeMessage } from "../../protocol/api/indexerApi";
import type { ReadyNetwork } from "../../protocol/api/siteNetwork";
import { within } from "../../runtime/async/abort";
import { ask, type Server } from "../../sdk/site/server";
import { proveMessage } from "../../web/src/features/explorer/proof/proveMessage";
import { serverProver } from "../../web/src/features/explorer/proof/serverProver";

const TIMEOUT_MS = 60_000;
const POLL_MS = 250;

/**
 * Waits until the site's API lists the given messages as delivered and acknowledged, and then verifies the first one
 * with the web app's proof code. Throws if either step fails.
 */
export async function findAndProve(
  origin: string,
  ids: readonly string[],
  signal: AbortSignal,
): Promise<{ readonly messages: number; readonly proven: true }> {
  const server: Server = { origin, fetcher: fetch };
  const messages = await within(TIMEOUT_MS, signal, async (limited) => {
    for (;;) {
      const { rows } = await ask<Page<IndexedMessage>>(server, "/api/messages?limit=100");
      const { length } = rows.filter(
        ({ id, delivered, acknowledged }) => ids.includes(id) && delivered && acknowledged,
      );
      if (length === ids.length) return length;
      await delay(POLL_MS, undefined, { signal: limited });
    }
  });
  const { chainId, rollup, onchain } = await ask<ReadyNetwork>(server, "/network");
  const site = { chainId, rollup, chains: onchain?.chains ?? [] };
  const prover = serverProver(server, { site, trust: { validators: {}, signers: {} }, report: () => undefined });
  const verdict = await proveMessage(prover, await ask<WholeMessage>(server, `/api/messages/${ids[0]}`));
  // The remote chain has no validator votes, so "consistent" is the best possible verdict.
  if (verdict.kind !== "consistent") {
    throw new Error(
      `message ${ids[0]} could not be verified. Expected the verdict "consistent", but got ` + JSON.stringify(verdict),
    );
  }
  return { messages, proven: true };
}
