import { expect } from "chai";
import { hexlify } from "ethers";
import { once } from "node:events";
import { existsSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { WebSocket } from "ws";
import { SOCKET } from "../../../../relayer/layer2/sequencer/api/requestMessages";
import { generator } from "../../../support/random";
import { LONG_WAIT, until } from "../../../support/until";
import {
  Layer1Process,
  NEVER_MS,
  TIMEOUT_MS,
  leafOf,
  type Observer,
  type SequencerChoice,
  type SequencerProcess,
} from "./support";
import { FAULT } from "../../../support/layer2/threadFaults";
import { player } from "../../../support/layer2/ledger";

const FUNDS = 1_000_000_000n;
const SENDERS = [0, 1, 2] as const;
/** Receiver of all payments. */
const PAID = 3;
const AGE_MS = 400;

/** Acknowledged payments of each sender: payment number n has the amount n + 1. */
class Payments {
  private readonly acknowledged = new Map<number, bigint>();

  /** @param resendMs How long a player resends an unanswered payment. The default is that of the SDK. */
  constructor(private readonly resendMs?: number) {}

  count(sender: number): bigint {
    return this.acknowledged.get(sender) ?? 0n;
  }

  get total(): bigint {
    return SENDERS.reduce((sum, sender) => sum + this.count(sender), 0n);
  }

  /** Sends payments one after another until the sequencer stops answering, or `signal` aborts. */
  async send(sequencer: SequencerProcess, senders: readonly number[], signal: AbortSignal): Promise<void> {
    await Promise.all(
      senders.map(async (sender) => {
        const account = await sequencer.player(sender);
        account.resendMs = this.resendMs ?? account.resendMs;
        for (;;) {
          // A payment that was accepted without an answer counts: the account's nonce shows it.
          const nonce = await sequencer.api.nonce(account.index).catch(() => undefined);
          if (signal.aborted || nonce === undefined) return;
          if (nonce > this.count(sender) + 1n) throw new Error(`payments of ${sender} that nobody made: ${nonce}`);
          if (nonce < this.count(sender)) throw new Error(`payments of ${sender} are lost: ${nonce}`);
          const receipt = await account
            .transfer(leafOf.balance(sender), leafOf.balance(PAID), nonce + 1n, {
              receiver: hexlify(player(PAID).address),
              asset: 0,
            })
            .catch(() => undefined);
          if (receipt === undefined) continue;
          expect(receipt.nonce).to.equal(nonce);
          this.acknowledged.set(sender, nonce + 1n);
        }
      }),
    );
  }

  /** Waits until every acknowledged payment is on layer 1, and no invented one. */
  async arePosted(nodes: Observer, senders: readonly number[]): Promise<void> {
    for (const sender of senders) {
      const isThere = ({ nonce }: { readonly nonce: bigint }): boolean => nonce >= this.count(sender);
      await nodes.sees(leafOf.account(sender), "Account", isThere);
      const { nonce } = nodes.leaf(leafOf.account(sender)) as { readonly nonce: bigint };
      const sent = (nonce * (nonce + 1n)) / 2n;
      await nodes.sees(leafOf.balance(sender), "Balance", ({ amount }) => amount === FUNDS - sent);
    }
  }
}

describe("Sequencer process: crashes and duplicate instances", function () {
  this.timeout(4 * TIMEOUT_MS);
  let layer1: Layer1Process;

  beforeEach(async () => {
    layer1 = await Layer1Process.start(4, FUNDS);
  });
  afterEach(() => layer1?.stop());

  it("posts every acknowledged payment exactly once after being killed before, during or after posting a batch", async () => {
    const { node, fixture, keys } = layer1;
    const { rollup } = fixture;
    const nodes = await layer1.observer();
    // The sequencer starts again only after the players have given up, so resending would be in vain.
    const payments = new Payments(0);
    const random = generator(7);
    const head = async (): Promise<bigint> => (await rollup.head()).number;
    const posting = async (): Promise<boolean> => {
      const { pending } = await node.rpc<{ pending: Record<string, unknown> }>("txpool_content");
      return Object.keys(pending).length > 0;
    };
    const moments: readonly (readonly [when: string, come: () => Promise<void>])[] = [
      ["in the middle of what it takes", () => delay(random(AGE_MS))],
      [
        "while its batch waits for a block",
        async () => {
          await node.rpc("evm_setIntervalMining", [0]);
          await until("a batch is sent", posting, LONG_WAIT);
        },
      ],
      [
        "just when its batch is mined",
        async () => {
          const before = await head();
          await until("a batch is mined", async () => (await head()) > before, LONG_WAIT);
        },
      ],
    ];
    const sequencer = await layer1.sequencer({ name: "mortal", key: keys.sequencer, ageMs: AGE_MS });
    for (const [when, come] of moments) {
      await layer1.taking(sequencer);
      const ending = new AbortController();
      const before = payments.total;
      const sending = payments.send(sequencer, SENDERS, ending.signal);
      await Promise.race([
        until(`the sequencer accepts ten more payments ${when}`, () => payments.total > before + 10n, LONG_WAIT),
        sending,
      ]);
      await come();
      await sequencer.kill();
      ending.abort();
      await sending;
      await node.rpc("evm_setIntervalMining", [1]);
      await sequencer.start();
    }
    await payments.arePosted(nodes, SENDERS);
    const posters = await layer1.posters();
    expect(new Set(posters)).to.deep.equal(new Set([keys.sequencer.address]));
    expect(BigInt(posters.length)).to.equal(await head());
    expect(sequencer.said()).not.to.include("FOREIGN_BATCH");
  });

  it("keeps serving health and peer requests while its L2 thread is blocked, and loses no payment if that thread crashes [THREAD-1, THREAD-2]", async () => {
    const nodes = await layer1.observer();
    const payments = new Payments();
    const preload = require.resolve("../../../support/layer2/threadFaults");
    const sequencer = await layer1.sequencer({ name: "threads", key: layer1.keys.sequencer, ageMs: AGE_MS, preload });
    const fileOf = (name: string): string => join(sequencer.directory, name);
    const get = (path: string): Promise<Response> => fetch(`${sequencer.url}${path}`);
    const payWhile = async (happens: () => Promise<void>): Promise<void> => {
      await layer1.taking(sequencer);
      const ending = new AbortController();
      const before = payments.total;
      const sending = payments.send(sequencer, SENDERS, ending.signal);
      await Promise.race([
        until("the sequencer accepts ten more payments", () => payments.total > before + 10n, {
          ...LONG_WAIT,
          details: sequencer.said,
        }),
        sending,
      ]);
      await happens().finally(() => ending.abort());
      await sending;
    };

    await payWhile(async () => {
      writeFileSync(fileOf(FAULT.block), "");
      await until("the sequencer's thread is blocked", () => existsSync(fileOf(FAULT.blocked)), {
        ...LONG_WAIT,
        details: sequencer.said,
      });
      for (const path of ["/health", "/metrics", "/rollup/certificates?after=0", "/rollup/entries?from=0&limit=1"]) {
        expect((await get(path)).status, path).to.equal(200);
      }
      await until(
        "the readiness report names layer 2",
        async () => (await (await get("/ready")).text()).includes("layer 2:"),
        { ...LONG_WAIT, details: sequencer.said },
      );
      expect((await get("/rollup/progress")).status).to.equal(503);
      writeFileSync(fileOf(FAULT.crash), "");
      rmSync(fileOf(FAULT.block));
    });
    const crashes = (): number =>
      sequencer
        .said()
        .split("\n")
        .filter((line) => line.includes("by a test")).length;
    await until("the first crash is logged", () => crashes() === 1, { ...LONG_WAIT, details: sequencer.said });
    await payWhile(async () => {
      const socket = new WebSocket(`${sequencer.url.replace("http", "ws")}${SOCKET.path}`);
      const news: { readonly event?: string }[] = [];
      socket.on("message", (text) => news.push(JSON.parse(String(text)) as object));
      await once(socket, "open");
      socket.send(JSON.stringify({ id: 1, subscribe: { batches: true } }));
      await until("the subscriber is told of a batch", () => news.some(({ event }) => event === "batch"), {
        ...LONG_WAIT,
        details: sequencer.said,
      });
      writeFileSync(fileOf(FAULT.crash), "");
      // Its subscription is lost with the thread: it is told to connect again.
      expect((await once(socket, "close"))[0]).to.equal(1_012);
      await until("the second crash is logged", () => crashes() === 2, { ...LONG_WAIT, details: sequencer.said });
    });
    await payWhile(async () => undefined);

    await payments.arePosted(nodes, SENDERS);
    expect(sequencer.isRunning()).to.equal(true);
    // The probe has reached the new thread, so timeouts run again.
    const probed = JSON.stringify({ origin: sequencer.url });
    await until(
      "the timeout status names the sequencer's origin",
      async () => (await (await get("/timeouts")).text()) === probed,
      { ...LONG_WAIT, details: sequencer.said },
    );
    expect(await (await get("/metrics")).text()).to.match(/relayer_rejections_total\{part="layer 2 thread".*\} 2\n/);
    await sequencer.stop();
    await until("the sequencer logs exit code 0", () => sequencer.said().includes('"exitCode":0'), {
      ...LONG_WAIT,
      details: sequencer.said,
    });
  });

  it("refuses to start a second instance with the same key unless the operator confirms a takeover, and posts pending payments on SIGTERM", async () => {
    const { keys } = layer1;
    const nodes = await layer1.observer();
    const payments = new Payments();
    const pay = async (sequencer: SequencerProcess, sender: number): Promise<void> => {
      const ending = new AbortController();
      const before = payments.count(sender);
      const sending = payments.send(sequencer, [sender], ending.signal);
      await Promise.race([
        until("the sequencer accepts a payment", () => payments.count(sender) > before, {
          ...LONG_WAIT,
          details: sequencer.said,
        }),
        sending,
      ]);
      ending.abort();
      await sending;
    };
    const stopped = (sequencer: SequencerProcess) =>
      until("the sequencer reports FOREIGN_BATCH", () => sequencer.said().includes("FOREIGN_BATCH"), {
        ...LONG_WAIT,
        details: sequencer.said,
      });

    const slow = await layer1.sequencer({ name: "slow", key: keys.sequencer, ageMs: NEVER_MS });
    await layer1.taking(slow);
    await pay(slow, 0);
    // The same log first, then the same key without a log.
    const refuses = async (code: string, choice: Partial<SequencerChoice>): Promise<void> => {
      const started = await layer1
        .sequencer({ name: "quick", key: keys.sequencer, ageMs: 50, hasNoLog: true, ...choice })
        .catch((error: Error) => error);
      const said = (): string => (started instanceof Error ? started.message : started.said());
      await until(`the sequencer reports ${code}`, () => said().includes(code), { ...LONG_WAIT, details: said });
      if (!(started instanceof Error)) await started.kill();
    };
    await refuses("LOG_LOCKED", { name: "twin", folder: "slow" });
    await refuses("TAKEOVER_REQUIRED", {});
    const quick = await layer1.sequencer({ name: "quick", key: keys.sequencer, ageMs: 50, takeOver: true });
    await layer1.taking(quick);
    await stopped(slow);
    await slow.kill();
    await pay(quick, 1);
    await payments.arePosted(nodes, [1]);

    // The first one again, by its operator's instruction: now the other one is too late.
    const again = await layer1.sequencer({ name: "slow", key: keys.sequencer, ageMs: NEVER_MS, takeOver: true });
    await payments.arePosted(nodes, [0, 1]);
    await stopped(quick);
    await pay(again, 0);
    await again.stop();
    await payments.arePosted(nodes, [0, 1]);
    expect(new Set(await layer1.posters())).to.deep.equal(new Set([keys.sequencer.address]));
  });
});
