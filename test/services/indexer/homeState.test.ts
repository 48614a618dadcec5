import { expect } from "chai";
import { ZeroAddress, ZeroHash, parseEther, toQuantity } from "ethers";
import { defaultMinGasPrice } from "../../../protocol/chains";
import { HomeState, type HomeChain } from "../../../services/indexer/chains/homeState";
import { Changes } from "../../../services/indexer/changes";
import { ONLY } from "../../../services/indexer/entities";
import { IndexerStore } from "../../../services/indexer/indexerStore";

const block = { number: 9n, timestamp: 0n, hash: ZeroHash, parentHash: ZeroHash, stateRoot: ZeroHash };

describe("Indexer: validator state", () => {
  it("rereads all validator data after a Delegation event, only uptimes after a Liveness event, and nothing after a Gateway event", async () => {
    const store = await IndexerStore.open({ sqlite: ":memory:" }, "", () => undefined);
    const asked: string[] = [];
    const responses = {
      operatorOf: { status: 0n, signer: "0x", publicUrl: "" },
      poolOf: { bond: 0n, commissionBps: 0n },
      depositOf: { position: 0n },
    };
    const view = async (name: string, ..._args: readonly unknown[]): Promise<never> => {
      asked.push(name);
      return ({ ...responses, uptimeOf: { checked: BigInt(events), missed: 0n } }[name] ?? 0n) as never;
    };
    const names = ["ValidatorRegistry", "Delegation", "Liveness", "NodeStaking"];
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
    expect([await callsAfter("Gateway"), await callsAfter("Liveness")]).to.deep.equal([[], ["uptimeOf"]]);
    expect((await store.entity("validators", ONLY))?.validators[0]).to.include({ checked: 3 });
    expect(await callsAfter("Delegation")).to.include("poolOf");
    await store.close();
  });
});

describe("Indexer: sequencer balances", () => {
  it("reports a testnet sequencer's balance as low below 0.025 tBNB, and not at exactly that amount", async () => {
    const store = await IndexerStore.open({ sqlite: ":memory:" }, "", () => undefined);
    const balances: Record<string, bigint> = { "0xa": parseEther("0.025"), "0xb": parseEther("0.025") - 1n };
    const changes = new Changes();
    changes.set("cursor", 97, { block: 9, time: 0, at: 0 });
    for (const sequencer of Object.keys(balances)) changes.set("sequencer", sequencer, true);
    await store.write((inner) => changes.write(inner));
    const view = async (name: string, ..._args: readonly unknown[]) =>
      (name === "head" ? { number: 1n, queue: 0n, queueLength: 0n } : 0n) as never;
    const chain: HomeChain = {
      config: { chainId: 97, contracts: { Rollup: { address: ZeroAddress } } },
      reader: { finalized: async () => block },
      ask: async (method, [account]) =>
        toQuantity(method === "eth_gasPrice" ? defaultMinGasPrice(97n) : balances[`${account}`]!),
      views: () => view,
    };
    await new HomeState(chain, store).read(new AbortController().signal);
    expect((await store.entity("rollup", ONLY))?.lowBalanceSequencers).to.deep.equal(["0xb"]);
    await store.close();
  });
});
