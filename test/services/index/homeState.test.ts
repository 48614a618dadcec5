import { expect } from "chai";
import { ZeroAddress, ZeroHash } from "ethers";
import { HomeState, type HomeChain } from "../../../services/index/chains/homeState";
import { Changes } from "../../../services/index/changes";
import { ONLY } from "../../../services/index/facts";
import { IndexStore } from "../../../services/index/indexStore";

describe("The index's reading of validators", () => {
  it("follows an event with all calls, attendance with one, and a delivery with none", async () => {
    const store = await IndexStore.open({ sqlite: ":memory:" }, "", () => undefined);
    const asked: string[] = [];
    const answers = { operatorOf: { status: 0n, signer: "0x", endpoint: "" }, poolOf: { bond: 0n, commissionBps: 0n } };
    const view = async <Value>(name: string): Promise<Value> => {
      asked.push(name);
      return ({ ...answers, attendanceOf: { sampled: BigInt(events), missed: 0n } }[name] ?? 0n) as Value;
    };
    const names = ["ValidatorRegistry", "Delegation", "Liveness", "NodeStaking"];
    const block = { number: 9n, timestamp: 0n, hash: ZeroHash, parentHash: ZeroHash, stateRoot: ZeroHash };
    const chain: HomeChain = {
      config: { chainId: 1, contracts: Object.fromEntries(names.map((name) => [name, { address: name }])) },
      reader: { finalized: async () => block },
      ask: () => Promise.reject(new Error("not used without a rollup")),
      views: () => view,
    };
    const state = new HomeState(chain, store);
    let events = 0;
    async function callsAfter(contract: string): Promise<readonly string[]> {
      const changes = new Changes();
      changes.set("cursor", 1, { block: 9, time: 0, at: 0 });
      changes.set("operator", "0xa", true);
      const place = { chainId: 1, block: 9, time: 0, transaction: ZeroHash, emitter: ZeroAddress };
      changes.add({ key: `${++events}`, ...place, contract, name: "Any", args: {} }, []);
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
