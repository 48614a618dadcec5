import { expect } from "chai";
import type { IndexedEvent } from "../../../protocol/api/indexApi";
import type { ChainSource } from "../../../services/index/chains/chainSource";
import { HomeState } from "../../../services/index/chains/homeState";
import { Changes } from "../../../services/index/changes";
import { ONLY } from "../../../services/index/facts";
import { IndexStore } from "../../../services/index/indexStore";

describe("The index's reading of validators", () => {
  it("follows an event with all calls, attendance with one, and a delivery with none", async () => {
    const store = await IndexStore.open({ sqlite: ":memory:" }, "", () => undefined);
    const asked: string[] = [];
    const answers = { operatorOf: { status: 0n, signer: "0x", endpoint: "" }, poolOf: { bond: 0n, commissionBps: 0n } };
    const view = async (name: string) => {
      asked.push(name);
      return { ...answers, attendanceOf: { sampled: BigInt(events), missed: 0n } }[name] ?? 0n;
    };
    const names = ["ValidatorRegistry", "Delegation", "Liveness", "NodeStaking"];
    const chain = {
      config: { chainId: 1, contracts: Object.fromEntries(names.map((name) => [name, { address: name }])) },
      reader: { finalized: async () => ({ number: 9n, timestamp: 0n }) },
      views: () => view,
    };
    const state = new HomeState(chain as unknown as ChainSource, store);
    let events = 0;
    async function callsAfter(contract: string): Promise<readonly string[]> {
      const changes = new Changes();
      changes.set("cursor", 1, { block: 9 } as never);
      changes.set("operator", "0xa", true);
      changes.add({ key: `${++events}`, chainId: 1, contract, name: "Any", transaction: "0x" } as IndexedEvent, []);
      await store.write((inner) => changes.write(inner));
      await state.read(new AbortController().signal);
      return asked.splice(0);
    }

    expect(await callsAfter("Gateway")).to.include("operatorOf");
    expect([await callsAfter("Gateway"), await callsAfter("Liveness")]).to.deep.equal([[], ["attendanceOf"]]);
    expect((await store.fact("validators", ONLY))?.validators[0]).to.include({ sampled: 3 });
    expect(await callsAfter("Delegation")).to.include("poolOf");
    await store.close();
  });
});
