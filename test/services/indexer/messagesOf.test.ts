import { expect } from "chai";
import { ZeroAddress, id } from "ethers";
import { messageId } from "../../../protocol/crosschain/message";
import { messagesOf } from "../../../services/indexer/api/queries/messages";
import { Changes } from "../../../services/indexer/changes";
import { laneId } from "../../../services/indexer/entities";
import { IndexerStore } from "../../../services/indexer/indexerStore";

const HOME = 7;
const REMOTE = 8;

const idOf = (source: number, target: number, seq: number): string =>
  messageId({
    sourceChainId: BigInt(source),
    targetChainId: BigInt(target),
    sourceGateway: ZeroAddress,
    seq: BigInt(seq),
  });

describe("Indexer: the messages of a transaction", () => {
  let store: IndexerStore;

  before(async () => {
    const changes = new Changes();
    let key = 1_000;
    for (const seq of [1, 2, 3, 4]) {
      for (const [source, target] of [
        [HOME, REMOTE],
        [REMOTE, HOME],
      ] as const) {
        const body = JSON.stringify({ id: idOf(source, target, seq), seq });
        changes.rows.messages.push([`${key++}`, laneId(source, target), seq, "", "", body, "0x"]);
      }
    }
    const emit = (label: string, name: string, args: Record<string, unknown>): void => {
      const place = { block: 1, time: 1, transaction: id(label) };
      changes.add(
        { key: `${key++}`, chainId: HOME, contract: "Gateway", emitter: ZeroAddress, name, args, ...place },
        [],
      );
    };
    emit("send", "MessageSent", { sendId: idOf(HOME, REMOTE, 3) });
    emit("send", "Exchanged", { sendId: idOf(HOME, REMOTE, 3) });
    emit("send", "MessageSent", { sendId: idOf(HOME, REMOTE, 4) });
    emit("deliver", "BatchDelivered", { sourceChainId: `${REMOTE}`, first: "2", last: "3" });
    emit("deliver", "ResultRecorded", { targetChainId: `${REMOTE}`, first: "1", last: "1" });
    emit("retry", "MessageRetried", { receiveId: idOf(REMOTE, HOME, 1) });
    emit("pay", "Transfer", { value: "1" });
    store = await IndexerStore.open({ sqlite: ":memory:" }, "", () => undefined);
    await store.write((inner) => changes.write(inner));
  });
  after(() => store.close());

  async function idsOf(label: string): Promise<string[]> {
    const { rows } = await messagesOf(store, { transaction: id(label), limit: 25 });
    return rows.map((message) => message.id);
  }

  it("lists the messages that it sent, delivered, acknowledged or retried, newest first", async () => {
    expect(await idsOf("send")).to.deep.equal([idOf(HOME, REMOTE, 4), idOf(HOME, REMOTE, 3)]);
    expect(await idsOf("deliver")).to.deep.equal([idOf(REMOTE, HOME, 3), idOf(REMOTE, HOME, 2), idOf(HOME, REMOTE, 1)]);
    expect(await idsOf("retry")).to.deep.equal([idOf(REMOTE, HOME, 1)]);
  });

  it("lists none for a transaction that concerns no message", async () => {
    expect(await idsOf("pay")).to.deep.equal([]);
  });
});
