import type { LocalChain } from "../../../devnet/network";
import { until } from "../../../devnet/site/passTime";
import type { IndexedEvent, Page } from "../../../protocol/api/indexerApi";
import { ask } from "../../../sdk/site/server";
import { CONTRACTS } from "../../../services/indexer/chains/contracts";
import { LAYER2 } from "../../../services/indexer/entities";
import type { ChaosNetwork } from "../network";
import { serverFor } from "../site/visit";
import type { LedgerFacts } from "./ledger";

/** The ordered events of one chain or of layer 2, both as they actually occurred and as the indexer reports them. */
export interface IndexerFacts {
  readonly name: string;
  readonly actual: readonly string[];
  readonly indexed: readonly string[];
}

/** Reports the first event at which the indexer differs from the actual events, if there is one. */
export function auditIndexer({ name, actual, indexed }: IndexerFacts): readonly string[] {
  const at = (actual.length > indexed.length ? actual : indexed).findIndex((_, i) => actual[i] !== indexed[i]);
  return at < 0
    ? []
    : [`event ${at} of ${name} is ${actual[at] ?? "none"}, and the index has ${indexed[at] ?? "none"}`];
}

/** Reads all events from the nodes and from the site's API. */
export async function readIndexer(network: ChaosNetwork, { batches }: LedgerFacts): Promise<readonly IndexerFacts[]> {
  const { home, remote, tokens } = network;
  const ofChain = async ({ name, node, provider, deployment }: LocalChain): Promise<IndexerFacts> => {
    const address = [
      ...Object.entries(deployment.deploymentFile.contracts).flatMap(([key, each]) =>
        key in CONTRACTS ? each.address : [],
      ),
      ...[tokens.gold, tokens.frost].map((token) => `${(name === "home" ? token.home : token.remote).target}`),
    ];
    const logs = await provider.getLogs({ address, fromBlock: 0 });
    const events = await eventsUpTo(network, node.chainId, logs.at(-1)?.blockNumber ?? 0);
    return {
      name,
      actual: logs.map((log) => `${log.blockNumber} ${log.transactionHash} ${log.address.toLowerCase()}`),
      indexed: events.map(({ block, transaction, emitter }) => `${block} ${transaction} ${emitter}`),
    };
  };
  const filled = batches.filter(({ transactions }) => transactions.length > 0);
  const steps = await eventsUpTo(network, LAYER2, Number(filled.at(-1)?.number ?? 0));
  const layer2 = {
    name: "layer 2",
    actual: filled.flatMap(({ number, transactions }) => transactions.map(({ hash }) => `${number} ${hash}`)),
    indexed: steps.filter((step) => !isEntry(step)).map(({ block, transaction }) => `${block} ${transaction}`),
  };
  return [await ofChain(home), await ofChain(remote), layer2];
}

/**
 * Returns true if the event comes from an L1 queue entry. It recognizes only the kinds of entry that a chaos run
 * creates.
 */
const isEntry = ({ name, args }: IndexedEvent): boolean => "forcedBy" in args || ["Deposit", "ListGame"].includes(name);

/**
 * Returns a chain's indexed events up to block `last`, oldest first. It first waits a limited time for the indexer to
 * reach that block.
 */
async function eventsUpTo(network: ChaosNetwork, chainId: number, last: number): Promise<readonly IndexedEvent[]> {
  let visitor = 0;
  const page = (query: string) =>
    ask<Page<IndexedEvent>>(serverFor(network, visitor++), `/api/events?chainId=${chainId}&${query}`);
  await until("the index", async () => ((await page("limit=1")).rows[0]?.block ?? 0) >= last).catch(() => undefined);
  const events: IndexedEvent[] = [];
  for (let query = "limit=100"; ;) {
    const { rows, next } = await page(query);
    events.push(...rows.filter(({ block }) => block <= last));
    if (next === undefined) return events.reverse();
    query = `limit=100&before=${next}`;
  }
}
