import type { RelayerProcess } from "../../../devnet/relayerProcess";
import type { LinkedToken } from "../../../devnet/tokens";
import type { Receivers } from "../actors/messenger";
import type { ChaosNetwork } from "../network";
import { auditIndexer, readIndexer } from "./indexed";
import { auditLane } from "./lane";
import { auditLedger } from "./ledger";
import { auditProcesses, auditTakeovers, type ProcessFacts } from "./processes";
import { readDatabases, readErrors } from "./readDatabases";
import { countReverted, readAccumulators, readLane, readToken } from "./readLanes";
import { readLedger } from "./readLedger";
import { auditSignatures } from "./signatures";
import { auditToken } from "./token";

export interface AuditInputs {
  readonly network: ChaosNetwork;
  readonly tokens: readonly { readonly token: LinkedToken; readonly created: bigint }[];
  readonly receivers: Receivers;
  readonly acknowledged: readonly string[];
  /** Address of the forger, which posts invalid batches. */
  readonly forger: string;
  /** Leaf indexes of the tables that the `Duelists` played at. */
  readonly tables: ReadonlySet<number>;
  readonly deaths: readonly string[];
  readonly suffered: ProcessFacts["suffered"];
  readonly processes: readonly RelayerProcess[];
}

export interface Audit {
  readonly problems: readonly string[];
  readonly errors: ReadonlyMap<string, number>;
  readonly summary: Readonly<Record<string, unknown>>;
}

/** Stops all processes, and audits both chains, the indexer and all databases. */
export async function auditAll(inputs: AuditInputs): Promise<Audit> {
  const { network, tokens, receivers, acknowledged, forger, deaths, suffered, processes } = inputs;
  const { home, remote, pair } = network;
  const ledger = await readLedger(network, acknowledged, forger, inputs.tables);
  const indexer = await readIndexer(network, ledger);
  // Stop the standby first, as an operator does, so that it does not take over during the shutdown.
  await (await pair?.roles())?.standby.stop();
  await Promise.all(processes.map((process) => process.stop()));
  const lanes = [await readLane(home, remote, network, receivers), await readLane(remote, home, network, receivers)];
  const tokenFacts = await Promise.all(tokens.map(({ token, created }) => readToken(token, created, network)));
  const { rows, headers, open } = await readDatabases(processes, network.postgres);
  const accumulators = new Set([...(await readAccumulators(home, remote)), ...(await readAccumulators(remote, home))]);
  const errors = readErrors(processes);
  const problems = [
    ...lanes.flatMap(auditLane),
    ...tokenFacts.flatMap(auditToken),
    ...auditLedger(ledger),
    ...indexer.flatMap(auditIndexer),
    ...auditSignatures({ rows, headers, accumulators, invalidBatches: [...ledger.forged, ...ledger.provenInvalid] }),
    ...auditProcesses({ deaths, errors, open, suffered, invalidBatches: ledger.forged.length }),
    ...auditTakeovers(pair?.takeovers),
  ];
  const reverted = (await countReverted(home)) + (await countReverted(remote));
  const transactions = ledger.batches.reduce((sum, batch) => sum + batch.transactions.length, 0);
  return {
    problems,
    errors,
    summary: {
      ...(pair && { takeovers: pair.takeovers }),
      messages: lanes.reduce((sum, { sent }) => sum + sent.length, 0),
      failed: tokenFacts.reduce((sum, { reclaimed }) => sum + reclaimed.length, 0),
      duplicateDeliveries: reverted,
      signatures: rows.length,
      indexed: indexer.reduce((sum, { indexed }) => sum + indexed.length, 0),
      l2: {
        acknowledged: new Set(acknowledged).size,
        transactions,
        batches: ledger.batches.length,
        forged: ledger.forged.length,
        provenInvalid: ledger.provenInvalid.length,
        duels: ledger.duels.length,
        certificates: ledger.certified.length,
      },
    },
  };
}
