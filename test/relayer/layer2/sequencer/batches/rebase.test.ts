import { expect } from "chai";
import { once } from "node:events";
import { encodeTransaction } from "../../../../../protocol/layer2/transactions/transactions";
import { Batcher } from "../../../../../relayer/layer2/sequencer/batches/batcher";
import type { SealedBatch } from "../../../../../relayer/layer2/sequencer/execution/engine";
import type { SequencerEvent } from "../../../../../relayer/layer2/sequencer/sequencerEvents";
import { describeOnBothLogs } from "../../../../support/layer2/bothLogs";
import { NEVER, OPEN_TABLE } from "../../../../support/layer2/ledger";
import {
  MemoryChain,
  OPTIONS,
  accountOf,
  balanceOf,
  fund,
  newDirectory,
  player,
  signed,
  start,
  balance,
  begin,
  listGame,
  type Running,
} from "../../../../support/layer2/sequencer";
import { WorkBudget } from "../../../../../relayer/layer2/sequencer/batches/workBudget";
import { failure } from "../../../../support/expectError";
import { until } from "../../../../support/until";

const SOURCE = "127.0.0.1";
const transfer = (amount: bigint) => ({ kind: "Transfer", from: balanceOf(0), to: balanceOf(1), amount }) as const;

function funded(): MemoryChain {
  const chain = new MemoryChain();
  fund(chain, 3);
  return chain;
}

describeOnBothLogs("Sequencer: recovery from restarts, rejected batches and L1 rollbacks", () => {
  it("restores the same state root and receipts from its log after a restart, and posts the batches [SEQ-4]", async () => {
    const chain = funded();
    const directory = newDirectory();
    const first = await begin(directory, chain, { send: false });
    const bytes = [0n, 1n, 2n].map((nonce) => signed(transfer(nonce + 1n), 0, nonce));
    const results = await first.sequencer.intake.submit(SOURCE, bytes);
    await until("the open batch is sealed", () => first.sequencer.state?.engine.open === undefined);
    const root = first.sequencer.state?.engine.ledger.state().root;
    await first.stop();
    const second = await begin(directory, chain);
    expect(second.sequencer.state?.engine.ledger.state().root).to.deep.equal(root);
    for (const result of results) {
      if (!("receipt" in result)) throw new Error("refused");
      expect(second.sequencer.receipts.get(result.receipt.hash)).to.deep.equal(result.receipt);
    }
    await until(
      "the second sequencer has posted all batches",
      () => second.sequencer.progress.posted >= 1n && second.sequencer.unposted === 0,
    );
    expect(chain.latest.batch.state.root).to.deep.equal(root);
    await second.stop();
  });

  it("keeps accepting transactions and retries if posting reverts with BatchTimeOutOfRange", async () => {
    const chain = funded();
    const running = await begin(newDirectory(), chain);
    await until(
      "all batches are sealed and posted",
      () => running.sequencer.unposted === 0 && running.sequencer.state?.engine.open === undefined,
    );
    chain.rejection = "BatchTimeOutOfRange";
    await running.sequencer.intake.submit(SOURCE, [signed(transfer(7n), 0, 0n)]);
    await until("the posting is rejected", () => running.events.some(({ kind }) => kind === "posting_rejected"));
    running.sequencer.health.requireTaking();
    await until("the transfer is posted", () => chain.batches.some(({ sealed }) => sealed?.transactions === 1));
    expect(running.events.filter(({ kind }) => kind === "recovered" || kind === "rebased")).to.have.length(1);
    await running.stop();
  });

  it("waits for the next poll instead of retrying at once if posting reverts with NotOnTheLatest or a rate limit error", async () => {
    const chain = funded();
    const batcher = new Batcher(chain, () => undefined, 0n, new WorkBudget(chain.terms, await chain.work()));
    const header = {
      number: 1n,
      time: chain.time,
      queueTime: chain.time,
      movesHalt: await chain.movesHaltAt(),
      entries: [],
    };
    const state = { ...chain.latest.batch.state, hash: chain.latest.hash };
    batcher.add({ header, state, segments: [], results: [], transactions: 0 } satisfies SealedBatch);
    for (const rejection of ["NotOnTheLatest", "BatchRateLimitExceeded", "LeafRateLimitExceeded"] as const) {
      chain.rejection = rejection;
      expect(await batcher.step(new AbortController().signal)).to.equal(false);
    }
  });

  it("still posts an accepted transfer after posting reverts with QueueTimeTooEarly", async () => {
    const chain = funded();
    const running = await begin(newDirectory(), chain);
    await until(
      "all batches are sealed and posted",
      () => running.sequencer.unposted === 0 && running.sequencer.state?.engine.open === undefined,
    );
    chain.rejection = "QueueTimeTooEarly";
    await running.sequencer.intake.submit(SOURCE, [signed(transfer(7n), 0, 0n)]);
    await until("the posting is rejected", () => running.events.some(({ kind }) => kind === "posting_rejected"));
    await until("the transfer is posted", () => chain.batches.some(({ sealed }) => sealed?.transactions === 1));
    expect(balance(running, 1)).to.equal(1_000_007n);
    await running.stop();
  });

  it("responds to every submitted transaction, with a receipt or BUSY, when a rejected posting forces it to rebuild its batches", async () => {
    const chain = funded();
    const running = await begin(newDirectory(), chain, { limits: { ...OPTIONS.limits, transactions: 2 } });
    const { sequencer, events } = running;
    await until("the first batch is posted", () => sequencer.progress.posted >= 1n);
    await until(
      "all batches are sealed and posted",
      () => sequencer.state?.engine.open === undefined && sequencer.unposted === 0,
    );
    const { engine } = sequencer.state!;
    const { sealed } = engine;
    const queue = chain.queue.bind(chain);
    chain.queue = async (from, limit, signal) => {
      // The third of five transactions needs another batch: layer 1 rejects the first one while its header is read.
      if ((engine.open !== undefined || engine.sealed > sealed) && signal !== undefined) {
        await once(signal, "abort");
        chain.queue = queue;
        signal.throwIfAborted();
      }
      return queue(from, limit);
    };
    chain.rejection = "QueueTimeTooEarly";
    const bytes = [0n, 1n, 2n, 3n, 4n].map((nonce) => signed(transfer(nonce + 1n), 0, nonce));
    const results = await sequencer.intake.submit(SOURCE, bytes);
    expect(events.some(({ kind }) => kind === "posting_rejected")).to.equal(true);
    const codes = results.map((result) => ("receipt" in result ? "taken" : result.rejected.code));
    expect(codes).to.deep.equal(["taken", "taken", "BUSY", "BUSY", "BUSY"]);
    await until("the sequencer has recovered its state", () => sequencer.state !== undefined);
    expect(sequencer.intake.nextNonce(`${accountOf(0)}/0`, 2n)).to.equal(2n);
    const [again] = await sequencer.intake.submit(SOURCE, bytes.slice(2, 3));
    expect(again).to.have.property("receipt");
    await running.stop();
  });

  it("marks a receipt as dropped if the transaction's session key has expired by the time its batch is rebuilt [SEQ-2]", async () => {
    const chain = funded();
    const directory = newDirectory();
    const first = await begin(directory, chain, { send: false });
    const key = player(7).address;
    const grant = {
      kind: "GrantKey",
      account: accountOf(0),
      key,
      expiry: chain.time + 500n,
      slot: 1,
      scope: 1,
      gameId: 0n,
      asset: 0,
      budget: 9n,
    } as const;
    const submit = (...bytes: readonly Uint8Array[]) => first.sequencer.intake.submit(SOURCE, bytes);
    await submit(signed(grant, 0, 0n));
    const [byKey] = await submit(signed({ ...transfer(9n), signerSlot: 1 }, 7, 0n));
    await first.stop();
    if (byKey === undefined || !("receipt" in byKey)) throw new Error("refused");
    chain.ahead = 2_000n;
    const second = await begin(directory, chain);
    const receipt = second.sequencer.receipts.get(byKey.receipt.hash);
    expect(receipt).to.have.nested.property("dropped.code", "FORGED");
    expect(balance(second, 1)).to.equal(1_000_000n);
    expect(second.events.find(({ kind }) => kind === "rebased")).to.include({ dropped: 2 });
    await second.stop();
    const third = await begin(directory, chain);
    expect(third.sequencer.receipts.get(byKey.receipt.hash)).to.have.nested.property("dropped.code", "FORGED");
    await third.stop();
  });

  describe("when rebuilding unposted batches gives a state index to another owner", () => {
    /** Signature of a transaction over the present leaves. */
    const signedNow = ({ sequencer }: Running, ...[transaction, who, nonce]: Parameters<typeof signed>): Uint8Array =>
      signed(transaction, who, nonce, { committedLeaf: (index) => sequencer.state?.leaf(index) });

    it("drops a signed transfer whose recipient index now refers to someone else's balance", async () => {
      const chain = funded();
      const directory = newDirectory();
      const first = await begin(directory, chain, { send: false });
      const toNew = { kind: "TransferToNew", from: balanceOf(0), to: player(5).address, amount: 10n } as const;
      await first.sequencer.intake.submit(SOURCE, [signedNow(first, toNew, 0, 0n)]);
      const payment = { kind: "Transfer", from: balanceOf(1), to: balanceOf(3), amount: 900_000n } as const;
      const [paid] = await first.sequencer.intake.submit(SOURCE, [signedNow(first, payment, 1, 0n)]);
      await first.stop();
      if (paid === undefined || !("receipt" in paid)) throw new Error("refused");
      chain.enqueue({ kind: "Deposit", to: player(6).address, balance: 0, asset: 0, amount: 1n });
      chain.ahead = 2_000n;
      const second = await begin(directory, chain);
      expect(balance(second, 3)).to.equal(1n);
      expect(balance(second, 1)).to.equal(1_000_000n);
      expect(second.sequencer.receipts.get(paid.receipt.hash)).to.have.nested.property("dropped.code", "FORGED");
      await second.stop();
    });

    it("rejects a transfer to that index with FORGED if its signature was still being verified during the rebuild", async () => {
      const chain = funded();
      let isVerifying = false;
      const { promise: checking, resolve: callRules } = Promise.withResolvers<void>();
      const running = await begin(newDirectory(), chain, { verifying: () => (isVerifying ? checking : undefined) });
      const { sequencer, events } = running;
      await until(
        "all batches are sealed and posted",
        () => sequencer.unposted === 0 && sequencer.state?.engine.open === undefined,
      );
      let reject = (): void => undefined;
      chain.held = new Promise((resolve) => {
        reject = resolve;
      });
      chain.rejection = "QueueTimeTooEarly";
      const toNew = { kind: "TransferToNew", from: balanceOf(0), to: player(5).address, amount: 10n } as const;
      await sequencer.intake.submit(SOURCE, [signedNow(running, toNew, 0, 0n)]);
      chain.enqueue({ kind: "Deposit", to: player(6).address, balance: 0, asset: 0, amount: 1n });
      chain.ahead = 2_000n;
      const payment = { kind: "Transfer", from: balanceOf(1), to: balanceOf(3), amount: 900_000n } as const;
      isVerifying = true;
      const paying = sequencer.intake.submit("127.0.0.2", [signedNow(running, payment, 1, 0n)]);
      reject();
      await until("the posting is rejected", () => events.some(({ kind }) => kind === "posting_rejected"));
      await until(
        "the recovered state has the expected balance",
        () => sequencer.state !== undefined && balance(running, 3) === 1n,
      );
      callRules();
      const [paid] = await paying;
      expect(paid).to.have.nested.property("rejected.code", "FORGED");
      expect(balance(running, 1)).to.equal(1_000_000n);
      await running.stop();
    });

    for (const stake of [1n, 1_000_000n]) {
      it(`drops a signed request to join a table if that index now holds another player's table, whose wager is ${stake}`, async () => {
        const chain = funded();
        const directory = newDirectory();
        const game = 7;
        const session = 8;
        listGame(chain);
        const terms = { players: 2, moveSeconds: 7_200, lifeSeconds: 720_000, setup: new Uint8Array() } as const;
        const open = (stake: bigint, balance: number) =>
          ({
            kind: "SessionOpen",
            ...OPEN_TABLE,
            startBy: chain.time + 86_400n,
            balance,
            game,
            stake,
            ...terms,
          }) as const;
        const callRules = () => ({ state: Uint8Array.of(1) });
        const first = await begin(directory, chain, { send: false, callRules });
        await until("the game is listed", () => first.sequencer.state?.leaf(game) !== undefined);
        await first.sequencer.intake.submit(SOURCE, [signedNow(first, open(1n, balanceOf(0)), 0, 0n)]);
        const join = { kind: "SessionJoin", item: 0, validUntil: NEVER, session, balance: balanceOf(1) } as const;
        const [joined] = await first.sequencer.intake.submit(SOURCE, [signedNow(first, join, 1, 0n)]);
        expect(joined).to.have.property("receipt");
        await first.stop();
        const body = encodeTransaction(open(stake, balanceOf(2)));
        chain.enqueue({ kind: "Forced", sender: player(2).address, body });
        chain.ahead = 2_000n;
        const second = await begin(directory, chain, { callRules });
        expect(second.sequencer.state?.leaf(session)).to.include({ stake, joined: 1 });
        expect(balance(second, 1)).to.equal(1_000_000n);
        await second.stop();
      });
    }
  });

  it("reposts a batch that L1 has rolled back", async () => {
    const chain = funded();
    const running = await begin(newDirectory(), chain);
    await running.sequencer.intake.submit(SOURCE, [signed(transfer(7n), 0, 0n)]);
    await until("the transfer is posted", () => chain.batches.some(({ sealed }) => sealed?.transactions === 1));
    await until("no batch is left to post", () => running.sequencer.unposted === 0);
    const { batch } = chain.latest;
    chain.batches.pop();
    await until("the dropped batch is posted again", () => chain.latest.batch.number === batch.number);
    expect(chain.latest.batch.state).to.deep.equal(batch.state);
    expect(running.events.map(({ kind }) => kind)).to.include("rolled_back");
    await running.stop();
  });

  it("recovers and reposts its batches if L1 rolls back to the last final batch after several checkpoints [SEQ-4]", async () => {
    const chain = funded();
    const directory = newDirectory();
    const first = await begin(directory, chain, { checkpointBytes: 1 });
    const { sequencer, events } = first;
    const postTransfer = async (nonce: bigint): Promise<bigint> => {
      const [result] = await sequencer.intake.submit(SOURCE, [signed(transfer(7n), 0, nonce)]);
      if (result === undefined || !("receipt" in result)) throw new Error("The transfer was rejected.");
      const { batch } = result.receipt.place;
      await until(`batch ${batch} has a checkpoint`, () =>
        events.some((event) => event.kind === "checkpointed" && event.batch === batch),
      );
      await until(`batch ${batch} is posted`, () => sequencer.progress.posted >= batch);
      return batch;
    };
    const final = await postTransfer(0n);
    sequencer.progress.final = final;
    for (const nonce of [1n, 2n, 3n]) await postTransfer(nonce);
    // A running sequencer would post its recent batches again from memory, without reading a checkpoint.
    await first.stop();
    const { batch } = chain.latest;

    chain.batches.splice(Number(final) + 1);
    const second = await start(chain, directory);
    await until("the batch is posted again", () => chain.latest.batch.number >= batch.number);
    expect(chain.latest.batch.state).to.deep.equal(batch.state);
    expect(balance(second, 1)).to.equal(1_000_028n);
    await second.stop();
  });

  it("waits while another poster's batch has replaced its own, and resumes if that batch is rolled back before it is final", async () => {
    const chain = funded();
    const elsewhere = funded();
    fund(elsewhere, 1);
    const other = await begin(newDirectory(), elsewhere);
    await until("the other sequencer posts a batch", () => elsewhere.latest.sealed !== undefined);
    await other.stop();
    const strange = elsewhere.latest;
    const rejected = ({ events }: Pick<Running, "events">, part: string): boolean =>
      events.some((event) => event.kind === "failed" && event.part === part);

    // While it runs, and when it starts: it waits both times.
    const directory = newDirectory();
    const first = await begin(directory, chain, { send: false });
    await first.sequencer.intake.submit(SOURCE, [signed(transfer(7n), 0, 0n)]);
    await until("the first batch is sealed", () => first.sequencer.progress.sealed >= 1n);
    await first.stop();
    chain.batches.push(strange);
    const events: SequencerEvent[] = [];
    const starting = start(chain, directory, { events });
    await until("the sequencer rejects the foreign batch", () => rejected({ events }, "sequencer"));
    chain.batches.pop();
    const second = await starting;
    await until("the transfer is posted", () => chain.batches.some(({ sealed }) => sealed?.transactions === 1));
    const own = chain.batches.splice(1);
    chain.batches.push(strange);
    await Promise.race([
      until("the batcher rejects the foreign batch", () => rejected(second, "batcher")),
      second.ended,
    ]);
    chain.batches.splice(1, 1, ...own);
    await second.sequencer.intake.submit(SOURCE, [signed(transfer(8n), 0, 1n)]);
    await until(
      "the second transfer is posted",
      () => chain.latest.sealed?.transactions === 1 && chain.latest !== own.at(-1),
    );
    expect(balance(second, 1)).to.equal(1_000_015n);
    await second.stop();
  });

  it("stops permanently with POSTING_REJECTED if its batch is proven invalid", async () => {
    const chain = funded();
    const running = await begin(newDirectory(), chain);
    await until("the first batch is posted", () => running.sequencer.progress.posted >= 1n);
    chain.invalidOnes.add(Buffer.from(chain.latest.hash).toString("hex"));
    chain.batches.pop();
    expect((await failure(running.ended)).code).to.equal("POSTING_REJECTED");
  });
});
