import { expect } from "chai";
import type { FastifyInstance } from "fastify";
import { hexlify } from "ethers";
import { ACTIVITY_PATH, type Activity } from "../../../../../protocol/api/activity";
import { FREE_SEAT, WAITING, type LeafOf, type Leaf } from "../../../../../protocol/layer2/ledger/leaves";
import { frontOf } from "../../../../support/layer2/frontOf";
import { stateRoutes } from "../../../../../relayer/layer2/sequencer/api/stateRoutes";
import { OwnerIndex } from "../../../../../relayer/layer2/sequencer/execution/ownerIndex";
import { SequencerApi } from "../../../../../sdk/layer2/sequencerApi";
import { L2Account } from "../../../../../sdk/layer2/l2Account";
import { gameLeaf, runningSession } from "../../../../support/layer2/sequencerScene";
import { player } from "../../../../support/layer2/ledger";

const GIFTS = 1_000;
const VICTIM = player(0).address;
const OWNER = hexlify(VICTIM);

describe("Sequencer API: state queries", () => {
  /** Leaves by index; the first is empty, as in the ledger. */
  let leaves: (Leaf | undefined)[];
  let index: OwnerIndex;
  let api: FastifyInstance;
  let decoded: number;
  /** Account, balance and exit of the victim, between the gifts of strangers. */
  let own: { readonly account: number; readonly balance: number; readonly exit: number };

  const append = (leaf: Leaf): number => leaves.push(leaf) - 1;

  const openAccount = (amount: bigint): { readonly account: number; readonly balance: number } => {
    const account = append({ kind: "Account", owner: VICTIM, nonce: 0n, keys: [] });
    return { account, balance: append({ kind: "Balance", account, asset: 0, amount }) };
  };

  const playIn = (balance: number): number => append(runningSession(1, balance));

  function change(at: number, fields: Partial<LeafOf<"Account">> | Partial<LeafOf<"Balance">>): void {
    const before = leaves[at];
    leaves[at] = { ...before, ...fields } as Leaf;
    index.update([{ index: at, before, after: leaves[at] }]);
  }

  beforeEach(() => {
    leaves = [undefined];
    for (let i = 0; i < GIFTS; i++) openAccount(1n);
    own = {
      ...openAccount(500n),
      exit: append({
        kind: "Exit",
        owner: VICTIM,
        asset: 0,
        amount: 7n,
        receiver: VICTIM,
        fee: 0n,
        fillDeadline: 0n,
        account: 0,
        nonce: 0n,
      }),
    };
    for (let i = 0; i < GIFTS; i++) append({ kind: "Item", account: own.account, id: BigInt(i), amount: 1n });
    decoded = 0;
    const leaf = (at: number): Leaf | undefined => {
      decoded += 1;
      return leaves[at];
    };
    index = new OwnerIndex(leaf);
    Array.from(index.rebuild(leaves.length));
    decoded = 0;
    const state = { leaf, index, durable: async () => undefined };
    api = frontOf((router) =>
      stateRoutes(router, { state, intake: {} } as unknown as Parameters<typeof stateRoutes>[1]),
    );
  });
  afterEach(() => api.close());

  const get = async (url: string): Promise<Record<string, unknown>> => (await api.inject({ url })).json();

  it("decodes only the owner's state leaves that it returns in a page, from any cursor", async () => {
    const { leaves: first, next } = (await get(`/rollup/owners/${OWNER}?limit=2`)) as {
      leaves: object[];
      next: number;
    };
    expect([first.length, next, decoded]).to.deep.equal([2, 3, 2]);
    const last = await get(`/rollup/owners/${OWNER}?after=${own.account - 1}`);
    expect(last).to.have.nested.property("leaves[0].index", own.account);
    expect(last).to.not.have.property("next");
    expect(decoded).to.equal(3);
  });

  it("returns an account's game sessions in pages, each session once", async () => {
    const sessions = [playIn(own.balance), playIn(own.balance), playIn(own.balance)];
    index.update(sessions.map((at) => ({ index: at, before: undefined, after: leaves[at] })));
    decoded = 0;
    const url = `/rollup/accounts/${own.account}/sessions`;
    expect(await get(`${url}?limit=2`)).to.deep.equal({ sessions: sessions.slice(0, 2), next: sessions[1] });
    expect(await get(`${url}?after=${sessions[1]}`)).to.deep.equal({ sessions: sessions.slice(2) });
    expect(decoded).to.equal(0);
    index.update([{ index: sessions[0]!, before: leaves[sessions[0]!], after: undefined }]);
    expect(await get(url)).to.deep.equal({ sessions: sessions.slice(1) });
  });

  it("counts each player at a running table once, and skips excluded bots and waiting players", async () => {
    const seatOf = (who: number) => {
      const account = append({ kind: "Account", owner: player(who).address, nonce: 0n, keys: [] });
      return { ...FREE_SEAT, balance: append({ kind: "Balance", account, asset: 0, amount: 0n }) };
    };
    const ownerOf = (who: number): string => hexlify(player(who).address);
    const ada = 1;
    const bob = 2;
    const bot = 3;
    const heist = append(gameLeaf(1));
    const dice = append({ ...gameLeaf(1), gameId: 2n });
    const put = (at: number, after: Leaf | undefined): number => {
      const before = leaves[at];
      leaves[at] = after;
      index.update([{ index: at, before, after }]);
      return at;
    };
    const table = (game: number, ...players: number[]) => ({ ...runningSession(game), seats: players.map(seatOf) });
    const add = (leaf: Leaf): number => put(leaves.length, leaf);
    const activity = async () => (await api.inject(`${ACTIVITY_PATH}?exclude=${ownerOf(bot)}`)).json<Activity>();
    const counts = async () => {
      const { players, games } = await activity();
      return [players, ...games.map((game) => `${game.gameId}: ${game.players}`)];
    };
    const first = add(table(heist, ada, bot));
    const second = add(table(dice, ada, bot));
    const full = table(heist, bob, ada);
    const third = add({ ...full, joined: 1, phase: WAITING });
    expect(await counts()).to.deep.equal([1, "1: 1", "2: 1"]);
    put(third, full);
    index.rebuild(leaves.length);
    decoded = 0;
    expect([await counts(), decoded]).to.deep.equal([[2, "1: 2", "2: 1"], 0]);
    for (const ended of [third, second]) put(ended, undefined);
    expect(await counts()).to.deep.equal([1, "1: 1", "2: 0"]);
    const owners = [ada, bot].map(ownerOf);
    expect((await activity()).games.map((game) => game.table)).to.deep.equal([
      { name: `${first}-1`, owners, isRunning: true },
      { name: `${second}-1`, owners, isRunning: false },
    ]);
    expect((await api.inject(`${ACTIVITY_PATH}?exclude=bot`)).statusCode).to.equal(400);
  });

  it("lists an account first among its owner's accounts, and finds it by session key, only while the account has that session key", () => {
    const key = player(5).address;
    const last = own.account - 2;
    const granted = { address: key, expiry: 9n, scope: 1, gameId: 0n, asset: 0, budget: 0n, nonce: 0n };
    const lists = () => [index.mainAccountsOf(VICTIM, 1), index.accountsOfKey(key, { after: 0, limit: 9 })];
    change(last, { keys: [granted] });
    expect(lists()).to.deep.equal([[last, own.account, 1], [last]]);
    change(last, { keys: [{ ...granted, address: new Uint8Array(20), expiry: 0n }] });
    expect(lists()).to.deep.equal([[own.account, 1], []]);
  });

  it("lists an owner's richest account first as balances change, and lists an account only under its new owner if the owner changes", () => {
    const newOwner = player(1).address;
    const lists = () => [VICTIM, newOwner].map((owner) => index.mainAccountsOf(owner, 1));
    change(own.balance - 2, { amount: 1_000n });
    expect(lists()).to.deep.equal([[own.account - 2, 1], []]);
    change(own.account - 2, { owner: newOwner });
    expect(lists()).to.deep.equal([[own.account, 1], [own.account - 2]]);
    change(own.balance, { amount: 0n });
    expect(lists()).to.deep.equal([[1], [own.account - 2]]);
  });

  it("responds with 400 to an address without the 0x prefix", async () => {
    for (const path of ["owners/*", "owners/*/accounts", "owners/*/exits", "keys/*"]) {
      const { statusCode } = await api.inject({ url: `/rollup/${path.replace("*", OWNER.slice(2))}` });
      expect(statusCode, path).to.equal(400);
    }
  });

  it("lets a player find their account, balance and withdrawals in one request each, despite 2,000 spam accounts and items", async () => {
    let requests = 0;
    const sequencer = new SequencerApi("http://sequencer", async (url) => {
      requests += 1;
      const { statusCode: status, body } = await api.inject({ url: url.slice("http://sequencer".length) });
      return new Response(body, { status });
    });
    const signer = { address: OWNER, sign: async () => new Uint8Array() };
    const [account] = await L2Account.of(sequencer, signer, OWNER);
    expect([account?.index, requests]).to.deep.equal([own.account, 1]);
    expect(await account?.balance(0)).to.include({ index: own.balance, amount: 500n });
    expect((await account?.items())?.leaves).to.have.length(256);
    expect((await sequencer.exitsOf(OWNER)).map((leaf) => leaf.index)).to.deep.equal([own.exit]);
    expect(requests).to.equal(4);
  });
});
