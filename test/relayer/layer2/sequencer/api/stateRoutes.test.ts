import { expect } from "chai";
import fastify, { type FastifyInstance } from "fastify";
import { hexlify } from "ethers";
import { RUNNING, type Leaf } from "../../../../../protocol/layer2/ledger/leaves";
import { NO_KEY } from "../../../../../protocol/layer2/transition/transfers";
import { stateRoutes } from "../../../../../relayer/layer2/sequencer/api/stateRoutes";
import { OwnerIndex } from "../../../../../relayer/layer2/sequencer/execution/ownerIndex";
import { SequencerApi } from "../../../../../sdk/layer2/sequencerApi";
import { LedgerAccount } from "../../../../../sdk/layer2/ledgerAccount";
import { player } from "../../../../support/layer2/ledger";

const GIFTS = 1_000;
const VICTIM = player(0).address;
const OWNER = hexlify(VICTIM);

describe("what the sequencer shows of its state", () => {
  /** Leaves by index; the first is empty, as in the ledger. */
  let leaves: (Leaf | undefined)[];
  let index: OwnerIndex;
  let api: FastifyInstance;
  let decoded: number;
  /** Account, balance and exit of the victim, between the gifts of strangers. */
  let own: { readonly account: number; readonly balance: number; readonly exit: number };

  const append = (leaf: Leaf): number => leaves.push(leaf) - 1;

  const openAccount = (nonce: bigint, amount: bigint): { readonly account: number; readonly balance: number } => {
    const account = append({ kind: "Account", owner: VICTIM, nonce, ...NO_KEY });
    return { account, balance: append({ kind: "Balance", account, asset: 0, amount }) };
  };

  const playIn = (balance: number): number =>
    append({
      ...{ kind: "Session", game: 1, stake: 0n, players: 2, joined: 2, phase: RUNNING, moveSeconds: 1, lifeSeconds: 1 },
      ...{
        deadline: 1n,
        endsBy: 1n,
        items: [],
        moveNonces: [0n, 0n],
        opening: 1n,
        balances: [balance, balance],
        state: new Uint8Array(),
      },
    });

  beforeEach(() => {
    leaves = [undefined];
    for (let i = 0; i < GIFTS; i++) openAccount(0n, 1n);
    own = { ...openAccount(3n, 500n), exit: append({ kind: "Exit", owner: VICTIM, asset: 0, amount: 7n }) };
    for (let i = 0; i < GIFTS; i++) append({ kind: "Item", account: own.account, id: BigInt(i), amount: 1n });
    decoded = 0;
    const leaf = (at: number): Leaf | undefined => {
      decoded += 1;
      return leaves[at];
    };
    index = new OwnerIndex(leaf);
    index.rebuild(leaves.length);
    decoded = 0;
    api = fastify();
    stateRoutes(api, { state: { leaf, index }, intake: {} } as unknown as Parameters<typeof stateRoutes>[1]);
  });
  afterEach(() => api.close());

  const get = async (url: string): Promise<Record<string, unknown>> => (await api.inject({ url })).json();

  it("decodes as many leaves of an owner as it returns, from any cursor on", async () => {
    const { leaves: first, next } = (await get(`/rollup/owners/${OWNER}?limit=2`)) as {
      leaves: object[];
      next: number;
    };
    expect([first.length, next, decoded]).to.deep.equal([2, 2, 2]);
    const last = await get(`/rollup/owners/${OWNER}?after=${leaves.length - 2}`);
    expect(last).to.have.nested.property("leaves[0].id", `${GIFTS - 1}`);
    expect(last).to.not.have.property("next");
    expect(decoded).to.equal(3);
  });

  it("returns sessions of an owner in pages, each session once", async () => {
    const sessions = [playIn(own.balance), playIn(own.balance), playIn(own.balance)];
    index.update(sessions.map((at) => ({ index: at, before: undefined, after: leaves[at] })));
    decoded = 0;
    const url = `/rollup/sessions?owner=${OWNER}`;
    expect(await get(`${url}&limit=2`)).to.deep.equal({ sessions: sessions.slice(0, 2), next: sessions[1] });
    expect(await get(`${url}&after=${sessions[1]}`)).to.deep.equal({ sessions: sessions.slice(2) });
    expect(decoded).to.equal(0);
    index.update([{ index: sessions[0]!, before: leaves[sessions[0]!], after: undefined }]);
    expect(await get(url)).to.deep.equal({ sessions: sessions.slice(1) });
  });

  it("lists an account once its owner has signed with it, and its key while it has one", async () => {
    const before = leaves[1] as Leaf & { kind: "Account" };
    const key = player(5).address;
    const after = { ...before, nonce: 1n, key, keyExpiry: 9n };
    leaves[1] = after;
    index.update([{ index: 1, before, after }]);
    const page = { after: 0, limit: 9 };
    expect(index.signedAccountsOf(VICTIM, page)).to.deep.equal([1, own.account]);
    expect(index.accountsOfKey(key, page)).to.deep.equal([1]);
    leaves[1] = { ...before, nonce: 2n };
    index.update([{ index: 1, before: after, after: leaves[1] }]);
    expect(index.accountsOfKey(key, page)).to.deep.equal([]);
  });

  it("lets a player find accounts, coins and withdrawals in one request each, whatever strangers gave it", async () => {
    let requests = 0;
    const sequencer = new SequencerApi("http://sequencer", async (url) => {
      requests += 1;
      const { statusCode: status, body } = await api.inject({ url: url.slice("http://sequencer".length) });
      return new Response(body, { status });
    });
    const signer = { address: OWNER, sign: async () => new Uint8Array() };
    const [account] = await LedgerAccount.of(sequencer, signer, OWNER);
    expect([account?.index, requests]).to.deep.equal([own.account, 1]);
    expect(await account?.balance(0)).to.include({ index: own.balance, amount: 500n });
    expect((await account?.items())?.leaves).to.have.length(256);
    expect((await sequencer.exitsOf(OWNER)).map((leaf) => leaf.index)).to.deep.equal([own.exit]);
    expect(requests).to.equal(4);
  });
});
