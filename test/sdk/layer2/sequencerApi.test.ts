import { expect } from "chai";
import { keccak256 } from "ethers";
import { SdkError } from "../../../sdk/errors";
import { SequencerApi } from "../../../sdk/layer2/sequencerApi";
import type { Fetch } from "../../../sdk/transport/fetch";

describe("SequencerApi", () => {
  it("throws SEQUENCER_REJECTED with the status and text of a reverse proxy's error response", async () => {
    const limited: Fetch = async () => ({ ok: false, status: 429, text: async () => "Too many requests from you" });
    const error = await new SequencerApi("https://layer2.example", limited).info().catch((thrown: unknown) => thrown);
    expect(error).to.be.instanceOf(SdkError).with.property("code", "SEQUENCER_REJECTED");
    expect((error as SdkError).context).to.deep.equal({
      path: "/rollup",
      status: 429,
      message: "Too many requests from you",
    });
  });

  const ME = `0x${"aa".repeat(20)}`;
  const OTHER = `0x${"bb".repeat(20)}`;
  const ONE = keccak256("0x01");
  const TWO = keccak256("0x02");
  const balance = { index: 2, kind: "Balance", account: 1, asset: 0, amount: "5" };
  const account = { index: 1, kind: "Account", owner: ME, nonce: "0", keys: [], balances: [balance] };
  const item = { index: 3, kind: "Item", account: 1, id: "7", amount: "1" };
  const exit = { index: 4, kind: "ItemExit", owner: ME, id: "7", amount: "1", receiver: ME };
  const receipt = { hash: ONE, status: "pending", batch: "1", segment: 0, position: 0, leaves: [] };
  const state = { root: ONE, nextLeaf: 9, queue: "0", work: "0" };
  const times = { time: "1", queueTime: "1", postedAt: "1", blockNumber: "1" };
  const batch = { number: "1", parent: ONE, state, ...times, poster: ME, mode: 0, segments: 1, data: ONE };
  const proof = { batch, hash: ONE, index: 4, leaf: "0x07", siblings: new Array<string>(32).fill(ONE) };

  type Question = (api: SequencerApi) => Promise<unknown>;
  /** A question, its answer, the change that makes that answer another one, and the list that holds it. */
  const questions: Readonly<Record<string, readonly [Question, object, other: object, list?: string]>> = {
    "a state tree leaf other than the requested one": [(api) => api.leaf(2), balance, { index: 3 }],
    "the bytes of the wrong state tree leaf": [(api) => api.stateOf(2), { index: 2, bytes: "0x" }, { index: 3 }],
    "the Merkle proof of the wrong state tree leaf": [(api) => api.proof(4, "final"), proof, { index: 5 }],
    "the nonce of the wrong key slot": [(api) => api.nonce(1, 2), { account: 1, slot: 2, nonce: "0" }, { slot: 0 }],
    "an account other than the requested one": [(api) => api.account(1), account, { index: 5, balances: [] }],
    "another account's balance": [(api) => api.accountsOf(ME), account, { index: 5 }, "accounts"],
    "another owner's account": [(api) => api.accountsOf(ME), account, { owner: OTHER }, "accounts"],
    "another owner's page of accounts": [(api) => api.allAccountsOf(ME), account, { owner: OTHER }, "leaves"],
    "another owner's withdrawal": [(api) => api.exitsOf(ME), exit, { owner: OTHER }, "leaves"],
    "another account's item": [(api) => api.itemsOf(1), item, { account: 5 }, "leaves"],
    "an offer for an item other than the requested one": [(api) => api.offersOf(7n), item, { id: "8" }, "leaves"],
    "another transaction's receipt": [(api) => api.receipt(ONE), receipt, { hash: TWO }],
    "the submission result of another transaction": [
      (api) => api.submit([Uint8Array.of(1)]),
      receipt,
      { hash: TWO },
      "results",
    ],
  };
  for (const [name, [ask, response, other, list]] of Object.entries(questions)) {
    it(`throws SEQUENCER_FAILED if the response contains ${name}`, async () => {
      const responding = (value: object): SequencerApi => {
        const text = JSON.stringify(list === undefined ? value : { [list]: [value] });
        return new SequencerApi("https://layer2.example", async () => ({
          ok: true,
          status: 200,
          text: async () => text,
        }));
      };
      await ask(responding(response));
      const error = await ask(responding({ ...response, ...other })).catch((thrown: unknown) => thrown);
      expect(error).to.be.instanceOf(SdkError).with.property("code", "SEQUENCER_FAILED");
    });
  }

  it("throws SEQUENCER_FAILED if a paginated list has thousands of empty pages", async () => {
    let pages = 0;
    const text = async () => JSON.stringify({ leaves: [], sessions: [], next: ++pages < 3_000 ? pages : undefined });
    const api = new SequencerApi("", async () => ({ ok: true, status: 200, text }));
    for (const read of [() => api.exitsOf(ME), () => api.sessionsOf(1)]) {
      expect(await read().catch(({ code }: SdkError) => code)).to.equal("SEQUENCER_FAILED");
    }
  });
});
