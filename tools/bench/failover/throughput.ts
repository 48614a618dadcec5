import { submit } from "../../../test/support/failover/load";
import type { ReplicatedPostgres } from "../../../test/support/failover/replicatedPostgres";
import { PLAYERS, startSeededRollup, type SeededRollup } from "../../../test/support/failover/seededRollup";
import { startSequencerNode, type SequencerNode } from "../../../test/support/failover/sequencerNode";
import { LONG_WAIT, until } from "../../../test/support/until";

const CLIENTS = 8;
const IN_REQUEST = 128;
const PLAYERS_OF_CLIENT = PLAYERS / CLIENTS;
/** The order of the rounds. Each log is first as often as it is second, so a steady drift favors neither. */
const ORDER = ["files", "postgres", "postgres", "files", "files", "postgres", "postgres", "files"] as const;

/** A sequencer with a chain of its own, which is sent transfers as fast as it acknowledges them. */
class Flooded {
  private readonly nonces = new Array<number>(PLAYERS).fill(0);

  constructor(
    private readonly rollup: SeededRollup,
    private readonly node: SequencerNode,
  ) {}

  /** Returns the acknowledged transfers per second. It resolves only when the process is idle again. */
  async round(transfers: number): Promise<number> {
    const { rollup, node, nonces } = this;
    await until("the sequencer serves clients", () => node.serves("/rollup"), { ...LONG_WAIT, details: node.output });
    const requests = Math.ceil(transfers / CLIENTS / IN_REQUEST);
    const requestOf = (client: number): Buffer[] =>
      Array.from({ length: IN_REQUEST }, (_, at) => {
        const player = client * PLAYERS_OF_CLIENT + (at % PLAYERS_OF_CLIENT);
        return rollup.transfer(player, nonces[player]!++);
      });
    const signed = Array.from({ length: CLIENTS }, (_, client) =>
      Array.from({ length: requests }, () => requestOf(client)),
    );
    const began = performance.now();
    const last = Math.max(...(await Promise.all(signed.map((own) => this.send(own)))));
    const seconds = (performance.now() - began) / 1_000;
    await until(
      "the last batch is applied",
      async () => (await node.metric("relayer_rollup_batch", 'state="applied"')) >= last,
      { ...LONG_WAIT, details: node.output },
    );
    return Math.round((CLIENTS * requests * IN_REQUEST) / seconds);
  }

  /** Returns the number of the last batch that has one of the transfers. */
  private async send(requests: readonly Buffer[][]): Promise<number> {
    let last = 0;
    for (const request of requests) {
      const results = await submit(this.node.url, request);
      const rejection = results.length === 0 ? "no response" : results.find(({ error }) => error !== undefined)?.error;
      if (rejection !== undefined) throw new Error(`${this.node.name} did not acknowledge a transfer: ${rejection}`);
      last = Number(results.at(-1)?.batch);
    }
    return last;
  }
}

/**
 * Compares a sequencer on PostgreSQL, whose commits wait for the replica, with one on files. The two take turns. There
 * is no standby, because it would compete for this machine's cores although it has its own in production.
 */
export async function measureThroughput(database: ReplicatedPostgres, transfers: number) {
  await database.createDatabase("throughput");
  const stops: (() => Promise<void>)[] = [];
  const start = async (name: string, sequencer: object): Promise<Flooded> => {
    const rollup = await startSeededRollup(PLAYERS);
    stops.unshift(rollup.stop);
    const node = await startSequencerNode(rollup, name, { sequencer: { ...sequencer, takeOver: true } });
    stops.unshift(node.kill);
    const flooded = new Flooded(rollup, node);
    // The first round lets the engine compile the code.
    await flooded.round(transfers / 4);
    return flooded;
  };
  try {
    const logs = {
      files: await start("files", {}),
      postgres: await start("postgres", { postgres: database.urlOf("throughput") }),
    };
    const transfersPerSecond = { files: new Array<number>(), postgres: new Array<number>() };
    for (const log of ORDER) transfersPerSecond[log].push(await logs[log].round(transfers));
    const time = (rates: readonly number[]): number => rates.reduce((sum, rate) => sum + 1 / rate, 0);
    const ratio = time(transfersPerSecond.files) / time(transfersPerSecond.postgres);
    return { throughputRatio: Number(ratio.toFixed(3)), transfersPerSecond };
  } finally {
    for (const stop of stops) await stop();
  }
}
