import { expect } from "chai";
import { readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { StateSource } from "../../../../../relayer/layer2/sequencer/sequencerPorts";
import { readState, writeState } from "../../../../../relayer/layer2/sequencer/storage/stateFile";
import { sequencerData } from "../../../../../relayer/layer2/sequencer/storage/logBackup";
import { backUp, restoreElsewhere } from "../../../../support/backups";
import {
  MemoryChain,
  OPTIONS,
  balanceOf,
  crypto,
  fund,
  newDirectory,
  passedBy,
  player,
  signed,
  start,
  statesOf,
  until,
  balance,
  begin,
  type Running,
} from "../../../../support/layer2/sequencer";

const SOURCE = "127.0.0.1";
const transfer = (from: number, amount: bigint) =>
  ({ kind: "Transfer", from: balanceOf(from), to: balanceOf(2), amount }) as const;

/** The state of a sequencer all of whose batches are on the chain, as a node has it. */
async function stateOf({ sequencer }: Running, chain: MemoryChain): Promise<StateSource> {
  const path = join(newDirectory(), "state.bin");
  const { number, time, poster } = chain.latest.batch;
  const ledger = sequencer.state?.engine.ledger;
  if (ledger === undefined) throw new Error("no state");
  await writeState(path, { ledger, number, time });
  const passed = passedBy(chain);
  return { latest: async () => ({ ...(await readState(path, crypto)), poster, passed }) };
}

/**
 * Starts a sequencer, which acknowledges a transfer of 3. Before it seals that, another one posts a transfer of 5 from
 * the account `poster`.
 */
async function overtaken(poster?: Uint8Array) {
  const [chain, elsewhere, directory] = [new MemoryChain(), new MemoryChain(), newDirectory()];
  fund(chain, 3);
  elsewhere.entries.push(...chain.entries);
  const other = await begin(newDirectory(), elsewhere);
  await other.sequencer.intake.submit(SOURCE, [signed(transfer(1, 5n), 1, 0n)]);
  await until(() => elsewhere.latest.sealed?.transactions === 1);

  let source = statesOf(chain);
  const states: StateSource = { latest: (signal) => source.latest(signal) };
  const one = await begin(directory, chain, { states, limits: { ...OPTIONS.limits, ageMs: 600_000 } });
  await until(() => one.sequencer.progress.posted === 1n);
  const [kept] = await one.sequencer.intake.submit(SOURCE, [signed(transfer(0, 3n), 0, 0n)]);
  if (kept === undefined || !("receipt" in kept)) throw new Error("refused");

  const path = join(newDirectory(), "state.bin");
  const { number, time } = elsewhere.latest.batch;
  await writeState(path, { ledger: other.sequencer.state!.engine.ledger, number, time });
  await other.stop();
  chain.take(elsewhere.latest.sealed!, poster ?? chain.poster);
  const posted = { poster: chain.latest.batch.poster, passed: passedBy(chain) };
  source = { latest: async () => ({ ...(await readState(path, crypto)), ...posted }) };
  chain.unsettled = 0;
  return { chain, directory, states, one, hash: kept.receipt.hash };
}

describe("a sequencer whose place another batch has taken", () => {
  it("follows it by itself if another account has posted it, and keeps what it acknowledged [SEQ-4]", async () => {
    const { one, hash } = await overtaken(player(98).address);
    const { sequencer, events } = one;
    await Promise.race([
      until(() => events.some(({ kind }) => kind === "rebased") && sequencer.state !== undefined),
      one.ended,
    ]);
    expect(balance(one, 2)).to.equal(1_000_008n);
    expect(sequencer.receipts.get(hash)).to.nested.include({ "place.batch": 3n }).and.not.have.property("dropped");
    const [next] = await sequencer.intake.submit(SOURCE, [signed(transfer(0, 1n), 0, 1n)]);
    expect(next).to.have.property("receipt");
    await one.stop();
  });

  it("stops if its own account has posted it, and does not start again [SEQ-3]", async () => {
    const { chain, directory, states, one } = await overtaken();
    expect(await one.ended.catch((error: unknown) => error)).to.have.property("code", "FOREIGN_BATCH");
    const again = await start(chain, directory, { states }).catch((error: unknown) => error);
    expect(again).to.have.property("code", "FOREIGN_BATCH");
  });
});

describe("a sequencer that takes over", () => {
  it("goes on from what another one has posted, and keeps what it acknowledged itself", async () => {
    const { chain, directory, states, one, hash } = await overtaken();
    await one.ended.catch(() => undefined);
    const { number } = chain.latest.batch;
    const again = await begin(directory, chain, { states, takeOver: true });
    expect(balance(again, 2)).to.equal(1_000_008n);
    expect(again.sequencer.receipts.get(hash)?.place.batch).to.equal(number + 1n);
    await until(() => chain.latest.batch.number > number);
    expect(chain.latest.sealed?.transactions).to.equal(1);
    await again.stop();
  });

  it("calls no transaction lost that layer 1 had from it before another one posted", async () => {
    const chain = new MemoryChain();
    fund(chain, 3);
    const directory = newDirectory();
    const one = await begin(directory, chain);
    const [kept] = await one.sequencer.intake.submit(SOURCE, [signed(transfer(0, 3n), 0, 0n)]);
    if (kept === undefined || !("receipt" in kept)) throw new Error("refused");
    const { hash, place } = kept.receipt;
    await until(() => one.sequencer.progress.posted >= place.batch);
    const states = await stateOf(one, chain);
    await one.stop();

    const other = await begin(newDirectory(), chain, { states });
    await other.sequencer.intake.submit(SOURCE, [signed(transfer(1, 5n), 1, 0n)]);
    await until(() => other.sequencer.progress.posted > place.batch);
    const later = await stateOf(other, chain);
    await other.stop();

    chain.unsettled = 0;
    const again = await begin(directory, chain, { states: later, takeOver: true });
    expect(balance(again, 2)).to.equal(1_000_008n);
    expect(again.sequencer.receipts.get(hash)).to.deep.equal(kept.receipt);
    expect(again.events.find(({ kind }) => kind === "rebased")).to.include({ again: 0, dropped: 0 });
    await again.stop();
  });

  it("writes a checkpoint even if its log holds only deposits", async () => {
    const chain = new MemoryChain();
    fund(chain, 3);
    const running = await begin(newDirectory(), chain, { checkpointBytes: 100 });
    await until(() => running.events.some(({ kind }) => kind === "checkpointed"));
    await running.stop();
  });

  it("begins again from a checkpoint, at the same root", async () => {
    const chain = new MemoryChain();
    fund(chain, 3);
    const directory = newDirectory();
    const first = await begin(directory, chain, { checkpointBytes: 1 });
    for (let nonce = 0n; nonce < 4n; nonce++) {
      await first.sequencer.intake.submit(SOURCE, [signed(transfer(0, nonce + 1n), 0, nonce)]);
      await until(() => first.sequencer.state?.engine.open === undefined && first.sequencer.unposted === 0);
    }
    expect(first.events.filter(({ kind }) => kind === "checkpointed").length).to.be.greaterThan(2);
    const root = first.sequencer.state?.engine.ledger.state().root;
    await first.stop();
    const second = await begin(directory, chain);
    expect(second.sequencer.state?.engine.ledger.state().root).to.deep.equal(root);
    expect(balance(second, 2)).to.equal(1_000_010n);
    await second.stop();
    const states = readdirSync(directory).filter((name) => name.startsWith("state-"));
    expect(states.length).to.be.greaterThan(1);
  });
});

describe("a sequencer that is restored from an old backup", () => {
  async function post({ sequencer }: Running, amount: bigint, nonce: bigint): Promise<void> {
    const [result] = await sequencer.intake.submit(SOURCE, [signed(transfer(0, amount), 0, nonce)]);
    if (result === undefined || !("receipt" in result)) throw new Error("rejected");
    await until(() => sequencer.progress.posted >= result.receipt.place.batch);
  }

  /**
   * Posts a transfer of 3, makes a backup, posts a transfer of 5, and restores the backup in another directory.
   * @param seconds Time that passes on the chain before the restore.
   */
  async function restored(seconds = 120n) {
    const [chain, original] = [new MemoryChain(), newDirectory()];
    fund(chain, 3);
    const lost = await begin(original, chain);
    await post(lost, 3n, 0n);
    const config = join(original, "relayer.yaml");
    writeFileSync(config, "{}");
    const backup = await backUp({ program: "relayer", config, items: sequencerData(original), notes: [] });
    await post(lost, 5n, 1n);
    const states = await stateOf(lost, chain);
    await lost.stop();
    chain.unsettled = 0;
    chain.ahead += seconds;
    return { chain, states, directory: dirname(await restoreElsewhere(backup)) };
  }

  it("continues by itself from the batches that it posted after the backup, and repeats no transfer", async () => {
    const { chain, states, directory } = await restored();
    const again = await begin(directory, chain, { states });
    expect(balance(again, 2)).to.equal(1_000_008n);
    await post(again, 1n, 2n);
    expect(balance(again, 2)).to.equal(1_000_009n);
    await again.stop();
  });

  it("does not take over from a sequencer that is still posting [SEQ-3]", async () => {
    const { chain, states, directory } = await restored(0n);
    // The first look finds a batch from just before the restore, and the second one a batch from after it.
    let looks = 0n;
    const busy: StateSource = {
      async latest(signal) {
        const state = await states.latest(signal);
        return { ...state, time: state.time + 3_600n * looks++ };
      },
    };
    const outcome = await start(chain, directory, { states: busy }).then(
      (running) => running.stop(),
      (error: unknown) => error,
    );
    expect(outcome).to.have.property("code", "FOREIGN_BATCH");
  });

  it("still stops for a batch that its account opened after the restored log was first used [SEQ-3]", async () => {
    const { chain, states, directory } = await restored();
    await (await begin(directory, chain, { states })).stop();
    const twin = await begin(newDirectory(), chain, { states });
    await post(twin, 1n, 2n);
    const state = await (await stateOf(twin, chain)).latest(new AbortController().signal);
    await twin.stop();
    chain.unsettled = 0;
    const later: StateSource = { latest: async () => ({ ...state, time: state.time + 3_600n }) };
    const outcome = await start(chain, directory, { states: later }).catch((error: unknown) => error);
    expect(outcome).to.have.property("code", "FOREIGN_BATCH");
  });
});
