import { expect } from "chai";
import { extend, messageSeed } from "../../../protocol/crosschain/hashChain";
import { messageLeaf } from "../../../protocol/crosschain/message";
import { laneEvent } from "../../../relayer/cassini/gatewayLogs";
import {
  advance,
  disagreementOf,
  initialCursor,
  type Advance,
  type LaneCursor,
} from "../../../relayer/cassini/headers";
import type { ChainLog } from "../../../runtime/ports";
import { mined } from "../../../sdk/chain/mined";
import { deployGateway, load, onRemote, REMOTE_CHAIN } from "../../support/contracts/crosschain";
import { FakeChain, RECIPIENT, THERE } from "./support/fakeChain";
import { epochOf } from "../../support/scenes/operators";

const GENESIS = epochOf(1n, ["a", "b", "c", "d"]);

describe("advance, which derives lane headers (the lane summaries that validators sign) from gateway logs", () => {
  let chain: FakeChain;

  beforeEach(() => {
    chain = new FakeChain(THERE, GENESIS, 4n);
  });

  async function logsTo(block: bigint, from = 1n): Promise<readonly ChainLog[]> {
    return (await chain.logs({ from, to: block, attempt: 0 })).logs;
  }

  async function derive(to = chain.head, from: LaneCursor = initialCursor(THERE, 0n)): Promise<Advance> {
    return proven(to, advance(THERE, from, to, await logsTo(to, from.block + 1n)));
  }

  /** Returns `result`, and throws if it does not lead to the chain's state at the end of `to`. */
  function proven(to: bigint, result: Advance): Advance {
    const disagreement = result.ok ? disagreementOf(result.end.state, chain.stateAt(to)) : undefined;
    return disagreement === undefined ? result : { ok: false, disagreement };
  }

  function succeeded(result: Advance): Extract<Advance, { ok: true }> {
    if (!result.ok) throw new Error(`refused: ${result.disagreement.reason}`);
    return result;
  }

  function rejection(result: Advance): string {
    if (result.ok) throw new Error("it was accepted");
    return result.disagreement.reason;
  }

  const headersOf = (result: Advance) =>
    succeeded(result).records.flatMap(({ header }) => (header === undefined ? [] : [header]));

  /** Expected headers: one at each multiple of the header interval whose state differs from the previous header. */
  function headersByDefinition(to: bigint, headerInterval: bigint) {
    const headers = [];
    for (let block = headerInterval; block <= to; block += headerInterval) {
      const now = chain.headerAt(block);
      const before = chain.headerAt(block - headerInterval);
      const changed = now.toSeq !== before.toSeq || now.ackSeq !== before.ackSeq || now.epoch !== before.epoch;
      if (changed && (now.toSeq > 0n || now.ackSeq > 0n)) headers.push(now);
    }
    return headers;
  }

  it("derives one header for each fixed interval of blocks in which the lane changed", async () => {
    for (const gap of [1, 1, 6, 0, 3, 9, 1]) {
      chain.send();
      if (gap === 0) chain.send();
      chain.mine(Math.max(gap, 1));
    }
    chain.settle();
    const result = await derive();
    expect(headersOf(result)).to.deep.equal(headersByDefinition(chain.head, 4n));
    expect(succeeded(result).cursor).to.deep.equal({
      block: chain.head,
      state: chain.stateAt(chain.head),
      resultCount: 0n,
    });
  });

  it("derives the same headers no matter how the block range is split into steps [CASSINI-1]", async () => {
    for (let index = 0; index < 30; index++) {
      if (index % 3 !== 1) chain.send();
      chain.mine((index * 7) % 5);
    }
    chain.settle();
    const whole = headersOf(await derive());
    for (const stride of [1n, 3n, 4n, 7n, 11n]) {
      let cursor = initialCursor(THERE, 0n);
      const headers = [];
      for (let to = stride; to <= chain.head; to += stride) {
        const result = await derive(to, cursor);
        headers.push(...headersOf(result));
        cursor = succeeded(result).cursor;
      }
      headers.push(...headersOf(await derive(chain.head, cursor)));
      expect(headers, `in steps of ${stride}`).to.deep.equal(whole);
    }
  });

  it("stores with each header exactly the messages that were sent since the previous header", async () => {
    chain.send();
    chain.mine(4);
    chain.send();
    chain.send();
    chain.settle();
    const records = succeeded(await derive()).records.filter(({ header }) => header !== undefined);
    expect(records.map(({ messages }) => messages.map(({ seq }) => seq))).to.deep.equal([[1n], [2n, 3n]]);
    expect(records.map(({ header }) => header?.acc)).to.deep.equal(records.map(({ messages }) => messages.at(-1)?.acc));
  });

  it("derives a new header when the epoch changes, so that undelivered messages can be signed by the new signer set", async () => {
    chain.send();
    chain.settle();
    chain.rotate(epochOf(2n, ["a", "b", "c", "e"]));
    chain.settle();
    expect(headersOf(await derive()).map(({ epoch, toSeq }) => [epoch, toSeq])).to.deep.equal([
      [1n, 1n],
      [2n, 1n],
    ]);
  });

  it("derives no header for a lane that has never had a message or an acknowledgment", async () => {
    chain.rotate(epochOf(2n, ["a", "b", "c", "e"]));
    chain.settle();
    expect(headersOf(await derive())).to.deep.equal([]);
  });

  it("applies a change to the header interval, the number of blocks between headers", async () => {
    chain.send();
    chain.mine(3);
    chain.setHeaderInterval(3n);
    chain.mine();
    chain.send();
    chain.mine(4);
    chain.setHeaderInterval(1n);
    chain.mine();
    chain.send();
    chain.mine(2);
    const headers = headersOf(await derive());
    expect(headers).to.deep.equal(headers.map(({ sourceBlock }) => chain.headerAt(sourceBlock)));
    expect(headers.map(({ toSeq }) => toSeq)).to.deep.equal([1n, 2n, 3n]);
  });

  it("stores no messages from a block interval that has not ended yet, because no header covers them", async () => {
    chain.settle();
    const aligned = chain.head;
    chain.send();
    chain.mine(2);
    const result = succeeded(await derive());
    expect(result.cursor.block).to.equal(aligned);
    expect(result.records.flatMap(({ messages }) => messages)).to.deep.equal([]);
  });

  describe("with tampered or incomplete input", () => {
    beforeEach(() => {
      for (let index = 0; index < 4; index++) {
        chain.send();
        chain.mine();
      }
      chain.settle();
    });

    const cases: readonly [string, string, (logs: readonly ChainLog[]) => readonly ChainLog[]][] = [
      ["logs that omit the last message", "to_seq", (logs) => logs.slice(0, -1)],
      ["logs that omit a message in the middle", "message_missing", (logs) => logs.filter((_, index) => index !== 3)],
      ["an empty list of logs although messages were sent", "to_seq", () => []],
      ["logs that contain the same message twice", "message_missing", (logs) => [...logs, logs.at(-1) as ChainLog]],
      ["logs in reverse order", "message_missing", (logs) => [...logs].reverse()],
      [
        "logs that omit a change of the header interval",
        "headerInterval",
        (logs) => logs.filter((_, index) => index !== 1),
      ],
      ["logs that omit an epoch change", "epoch", (logs) => logs.slice(1)],
      [
        "a message whose payload was changed",
        "acc",
        (logs) => logs.map((log, index) => (index === 4 ? { ...log, data: log.data.replace("1234", "1235") } : log)),
      ],
      [
        "a log with truncated data",
        "log_malformed",
        (logs) => logs.map((log, index) => (index === 4 ? { ...log, data: log.data.slice(0, 130) } : log)),
      ],
      [
        "a log from outside the requested block range",
        "log_out_of_range",
        (logs) => [...logs.slice(0, -1), { ...(logs.at(-1) as ChainLog), blockNumber: 10_000n }],
      ],
    ];
    for (const [title, reason, tamper] of cases) {
      it(`rejects ${title}`, async () => {
        const logs = tamper(await logsTo(chain.head));
        const result = advance(THERE, initialCursor(THERE, 0n), chain.head, logs);
        expect(rejection(proven(chain.head, result))).to.equal(reason);
      });
    }
  });
});

describe("laneEvent", () => {
  // One unreadable message would block its lane for good.
  it("decodes the message log for every recipient encoding that the gateway accepts", async () => {
    const { gateway, remote } = await load(deployGateway);
    const recipients = [onRemote(RECIPIENT), `0x0001000002003814${RECIPIENT.slice(2)}`];
    let acc = messageSeed(remote.outbound);
    for (const recipient of recipients) {
      const receipt = await mined(gateway.sendMessage(recipient, "0x1234", []));
      const [log] = receipt.logs;
      if (log === undefined) throw new Error("nothing was sent");
      const event = laneEvent(remote.outbound, { ...log, blockNumber: BigInt(log.blockNumber), logIndex: log.index });
      if (event?.kind === "message") acc = extend(acc, messageLeaf(event.message));
    }
    expect((await gateway.laneState(REMOTE_CHAIN)).outAcc).to.equal(acc);
  });
});
