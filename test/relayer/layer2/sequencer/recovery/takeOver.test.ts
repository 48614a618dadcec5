import { expect } from "chai";
import { hexlify } from "ethers";
import { cpSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { StateSource } from "../../../../../relayer/layer2/sequencer/sequencerPorts";
import { readState, writeState } from "../../../../../relayer/layer2/sequencer/storage/stateFile";
import { sequencerData } from "../../../../../relayer/layer2/sequencer/storage/logBackup";
import { backUp, restoreElsewhere } from "../../../../support/backups";
import { describeOnBothLogs } from "../../../../support/layer2/bothLogs";
import { codeOf } from "../../../../support/expectError";
import {
  MemoryChain,
  OPTIONS,
  balanceOf,
  crypto,
  fund,
  newDirectory,
  historyOf,
  player,
  signed,
  start,
  statesOf,
  balance,
  begin,
  type Running,
} from "../../../../support/layer2/sequencer";
import { until } from "../../../../support/until";

const SOURCE = "127.0.0.1";
const transfer = (from: number, amount: bigint) =>
  ({ kind: "Transfer", from: balanceOf(from), to: balanceOf(2), amount }) as const;

/** Submits a transfer, and waits until it is on layer 1. */
async function post({ sequencer }: Running, from: number, amount: bigint, nonce: bigint): Promise<void> {
  const [result] = await sequencer.intake.submit(SOURCE, [signed(transfer(from, amount), from, nonce)]);
  if (result === undefined || !("receipt" in result)) throw new Error("rejected");
  await until("the transaction's batch is posted", () => sequencer.progress.posted >= result.receipt.place.batch);
}

/** The state of a sequencer all of whose batches are on the chain, as a node has it. */
async function stateOf({ sequencer }: Running, chain: MemoryChain): Promise<StateSource> {
  const path = join(newDirectory(), "state.bin");
  const { number, time } = chain.latest.batch;
  const ledger = sequencer.state?.engine.ledger;
  if (ledger === undefined) throw new Error("no state");
  await writeState(path, { ledger, number, time });
  const history = historyOf(chain);
  return { latest: async () => ({ ...(await readState(path, crypto)), ...history }) };
}

/**
 * Starts a sequencer, which acknowledges a transfer of 3. Before it seals that, another one posts a transfer of 5 from
 * the account `poster`.
 */
async function overtaken(poster?: Uint8Array) {
  const chain = new MemoryChain();
  const elsewhere = new MemoryChain();
  const directory = newDirectory();
  fund(chain, 3);
  elsewhere.entries.push(...chain.entries);
  const other = await begin(newDirectory(), elsewhere);
  await other.sequencer.intake.submit(SOURCE, [signed(transfer(1, 5n), 1, 0n)]);
  await until("the other sequencer posts its transfer", () => elsewhere.latest.sealed?.transactions === 1);

  let source = statesOf(chain);
  const states: StateSource = { latest: (signal) => source.latest(signal) };
  const one = await begin(directory, chain, { states, limits: { ...OPTIONS.limits, ageMs: 600_000 } });
  await until("batch 1 is posted", () => one.sequencer.progress.posted === 1n);
  const [kept] = await one.sequencer.intake.submit(SOURCE, [signed(transfer(0, 3n), 0, 0n)]);
  if (kept === undefined || !("receipt" in kept)) throw new Error("refused");

  const path = join(newDirectory(), "state.bin");
  const { number, time } = elsewhere.latest.batch;
  await writeState(path, { ledger: other.sequencer.state!.engine.ledger, number, time });
  await other.stop();
  chain.take(elsewhere.latest.sealed!, poster ?? chain.poster);
  const posted = historyOf(chain);
  source = { latest: async () => ({ ...(await readState(path, crypto)), ...posted }) };
  chain.unsettled = 0;
  return { chain, directory, states, one, hash: kept.receipt.hash };
}

describeOnBothLogs("Sequencer: takeovers and restarts", () => {
  it("builds on a batch that another account posted, without operator action, and reapplies the transactions it acknowledged [SEQ-4]", async () => {
    const { one, hash } = await overtaken(player(98).address);
    const { sequencer, events } = one;
    await Promise.race([
      until(
        "the sequencer has rebased its state",
        () => events.some(({ kind }) => kind === "rebased") && sequencer.state !== undefined,
      ),
      one.ended,
    ]);
    expect(balance(one, 2)).to.equal(1_000_008n);
    expect(sequencer.receipts.get(hash)).to.nested.include({ "place.batch": 3n }).and.not.have.property("dropped");
    const [next] = await sequencer.intake.submit(SOURCE, [signed(transfer(0, 1n), 0, 1n)]);
    expect(next).to.have.property("receipt");
    await one.stop();
  });

  it("stops with FOREIGN_BATCH, also after a restart, if another process posted a batch from the sequencer's own account [SEQ-3]", async () => {
    const { chain, directory, states, one } = await overtaken();
    expect(await one.ended.catch((error: unknown) => error)).to.have.property("code", "FOREIGN_BATCH");
    const again = await start(chain, directory, { states }).catch((error: unknown) => error);
    expect(again).to.have.property("code", "FOREIGN_BATCH");
  });

  it("builds on another sequencer process's batch once the operator confirms the takeover, and keeps the transactions it acknowledged", async () => {
    const { chain, directory, states, one, hash } = await overtaken();
    await one.ended.catch(() => undefined);
    const { number } = chain.latest.batch;
    const again = await begin(directory, chain, { states, takeOver: true });
    expect(balance(again, 2)).to.equal(1_000_008n);
    expect(again.sequencer.receipts.get(hash)?.place.batch).to.equal(number + 1n);
    await until("the next batch is posted", () => chain.latest.batch.number > number);
    expect(chain.latest.sealed?.transactions).to.equal(1);
    await again.stop();
  });

  it("does not mark a transaction as dropped if it was posted to L1 before another sequencer took over", async () => {
    const chain = new MemoryChain();
    fund(chain, 3);
    const directory = newDirectory();
    const one = await begin(directory, chain);
    const [kept] = await one.sequencer.intake.submit(SOURCE, [signed(transfer(0, 3n), 0, 0n)]);
    if (kept === undefined || !("receipt" in kept)) throw new Error("refused");
    const { hash, place } = kept.receipt;
    await until("the transaction's batch is posted", () => one.sequencer.progress.posted >= place.batch);
    const states = await stateOf(one, chain);
    await one.stop();

    const other = await begin(newDirectory(), chain, { states, takeOver: true });
    await post(other, 1, 5n, 0n);
    const later = await stateOf(other, chain);
    await other.stop();

    chain.unsettled = 0;
    const again = await begin(directory, chain, { states: later, takeOver: true });
    expect(balance(again, 2)).to.equal(1_000_008n);
    expect(again.sequencer.receipts.get(hash)).to.deep.equal(kept.receipt);
    expect(again.events.find(({ kind }) => kind === "rebased")).to.include({ again: 0, dropped: 0 });
    await again.stop();
  });

  it("throws TAKEOVER_REQUIRED if its log is empty but its key has posted batches, unless the operator confirms a takeover [SEQ-3]", async () => {
    const chain = new MemoryChain();
    const directory = newDirectory();
    fund(chain, 3);
    const first = await begin(newDirectory(), chain);
    await post(first, 0, 3n, 0n);
    const states = await stateOf(first, chain);
    // The refusal leaves no log behind that would make the next start look like a restart.
    for (let starts = 0; starts < 2; starts++) {
      expect(await codeOf(start(chain, directory, { states }))).to.equal("TAKEOVER_REQUIRED");
    }
    // The second sequencer posts a batch at once, which stops the first one although no player has used the second.
    const second = await start(chain, directory, { states, takeOver: true });
    await until(
      "the second sequencer has posted beyond the first one's batches",
      () => second.sequencer.progress.posted > first.sequencer.progress.sealed,
    );
    const later = await stateOf(second, chain);
    chain.unsettled = 0;
    await until("the first sequencer reports a failure", () =>
      first.events.some((event) => event.kind === "failed" && event.part === "sequencer"),
    );
    await Promise.all([first.stop(), second.stop()]);
    await (await start(chain, directory, { states: later })).stop();
  });

  it("starts with an empty log and no takeover confirmation if only other accounts have posted batches", async () => {
    const chain = new MemoryChain();
    fund(chain, 3);
    const first = await begin(newDirectory(), chain);
    await post(first, 0, 3n, 0n);
    const state = await (await stateOf(first, chain)).latest(new AbortController().signal);
    await first.stop();
    const posters = new Set([hexlify(player(98).address)]);
    await (await start(chain, newDirectory(), { states: { latest: async () => ({ ...state, posters }) } })).stop();
  });

  it("writes a checkpoint even if its log holds only deposits", async () => {
    const chain = new MemoryChain();
    fund(chain, 3);
    const running = await begin(newDirectory(), chain, { checkpointBytes: 100 });
    await until("a checkpoint is written", () => running.events.some(({ kind }) => kind === "checkpointed"));
    await running.stop();
  });

  it("restarts from a checkpoint with the same state root, without replaying the whole log", async () => {
    const chain = new MemoryChain();
    fund(chain, 3);
    const directory = newDirectory();
    const first = await begin(directory, chain, { checkpointBytes: 1 });
    for (let nonce = 0n; nonce < 4n; nonce++) {
      await first.sequencer.intake.submit(SOURCE, [signed(transfer(0, nonce + 1n), 0, nonce)]);
      await until(
        "all batches are sealed and posted",
        () => first.sequencer.state?.engine.open === undefined && first.sequencer.unposted === 0,
      );
    }
    expect(first.events.filter(({ kind }) => kind === "checkpointed").length).to.be.greaterThan(2);
    const root = first.sequencer.state?.engine.ledger.state().root;
    await first.stop();
    const second = await begin(directory, chain);
    expect(second.sequencer.state?.engine.ledger.state().root).to.deep.equal(root);
    expect(balance(second, 2)).to.equal(1_000_010n);
    await second.stop();
    const replayed = second.events.find((event) => event.kind === "recovered");
    expect(replayed?.transactions).to.be.below(4);
  });
});

describe("Sequencer: starting from a copied data directory", () => {
  const COPIES: Record<string, (original: string) => Promise<string>> = {
    "restored from a backup": async (original) => {
      const config = join(original, "relayer.yaml");
      writeFileSync(config, "{}");
      const backup = await backUp({ program: "relayer", config, items: sequencerData(original, ""), notes: [] });
      return dirname(await restoreElsewhere(backup));
    },
    "copied file by file": async (original) => {
      const copy = newDirectory();
      cpSync(original, copy, {
        recursive: true,
        preserveTimestamps: true,
        filter: (path) => !path.includes("lock.sqlite"),
      });
      return copy;
    },
  };

  async function original() {
    const chain = new MemoryChain();
    const directory = newDirectory();
    fund(chain, 3);
    const running = await begin(directory, chain);
    await post(running, 0, 3n, 0n);
    return { chain, directory, running };
  }

  for (const [how, copyOf] of Object.entries(COPIES)) {
    it(`throws TAKEOVER_REQUIRED if the directory was ${how}, even though L1 agrees with its log [SEQ-3]`, async () => {
      const { chain, directory, running } = await original();
      const copy = await copyOf(directory);
      for (let starts = 0; starts < 2; starts++) expect(await codeOf(start(chain, copy))).to.equal("TAKEOVER_REQUIRED");
      await running.stop();
    });

    it(`starts after one takeover confirmation if the directory was ${how}, and applies no transfer twice`, async () => {
      const { chain, directory, running } = await original();
      const copy = await copyOf(directory);
      await post(running, 0, 5n, 1n);
      const states = await stateOf(running, chain);
      await running.stop();
      chain.unsettled = 0;
      await (await begin(copy, chain, { states, takeOver: true })).stop();
      const again = await begin(copy, chain);
      await post(again, 0, 1n, 2n);
      expect(balance(again, 2)).to.equal(1_000_009n);
      await again.stop();
    });
  }

  it("needs no confirmation if the directory was only renamed", async () => {
    const { chain, directory, running } = await original();
    await running.stop();
    const renamed = join(newDirectory(), "renamed");
    renameSync(directory, renamed);
    await (await start(chain, renamed)).stop();
  });
});
