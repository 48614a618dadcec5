import { expect } from "chai";
import { ZeroAddress, ZeroHash } from "ethers";
import { bridgedItemsSchema } from "../../../protocol/apps/items/itemBridgeApi";
import { ITEM_BRIDGE_ROUTES } from "../../../services/indexer/apps/items/itemBridgeRoutes";
import type { Indexer } from "../../../services/indexer/route";
import type { IndexedEvent } from "../../../protocol/api/indexerApi";
import { Changes } from "../../../services/indexer/changes";
import { type Occurrence, dispatch } from "../../../services/indexer/handlers/handler";
import { ITEM_BRIDGE_HANDLERS } from "../../../services/indexer/apps/items/itemBridgeHandlers";
import { IndexerStore } from "../../../services/indexer/indexerStore";

const HOLDER = `0x${"11".repeat(20)}`;
const STRANGER = `0x${"22".repeat(20)}`;

describe("Indexer: bridged items", () => {
  it("lists an account's own transfer and oldest item after an attacker sends it 120 items, and marks the list incomplete", async () => {
    const changes = new Changes();
    let key = 1_000;
    const emit = (name: string, args: Record<string, unknown>): void =>
      dispatch(ITEM_BRIDGE_HANDLERS, {
        name,
        changes,
        chainId: 7,
        key: `${key++}`,
        args,
        text: (arg) => args[arg],
      } as Occurrence<string> & IndexedEvent);
    const own = { sendId: ZeroHash, to: HOLDER, id: "9", amount: "3" };
    emit("ItemSent", { ...own, from: HOLDER });
    emit("TransferBatch", { from: ZeroAddress, to: HOLDER, ids: ["8", "9"], values: ["1", "3"] });
    emit("TransferBatch", { from: HOLDER, to: STRANGER, ids: ["8", "9"], values: ["1", "1"] });
    for (let id = 100; id < 220; id++) {
      emit("ItemSent", { ...own, from: STRANGER, id: `${id}` });
      emit("TransferSingle", { from: ZeroAddress, to: HOLDER, id: `${id}`, value: "3" });
    }
    const store = await IndexerStore.open({ sqlite: ":memory:" }, "", () => undefined);
    try {
      await store.write((inner) => changes.write(inner));
      const response = await ITEM_BRIDGE_ROUTES[0]?.handler(
        { store } as Indexer,
        { account: HOLDER },
        new AbortController().signal,
      );
      const { held, ...rest } = bridgedItemsSchema.parse(response);
      expect([held[0], held.length]).to.deep.equal([{ chainId: 7, id: "9", amount: "2" }, 100]);
      expect(rest).to.deep.equal({ sent: [own], isComplete: false });
    } finally {
      await store.close();
    }
  });
});
