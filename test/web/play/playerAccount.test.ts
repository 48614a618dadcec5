import { expect } from "chai";
import { ZeroAddress, getBytes, hexlify, keccak256, toBeHex, toQuantity } from "ethers";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { ROLLUP_VAULT } from "../../../protocol/abi/rollupVault";
import { PRICE_MARGIN } from "../../../protocol/layer2/l1QueueFee";
import type { RulesResult } from "../../../protocol/layer2/transition/rulesCall";
import { exitBytes, type Exit } from "../../../sdk/layer2/exit";
import { L2Account } from "../../../sdk/layer2/l2Account";
import { walletSigner } from "../../../sdk/layer2/l2Signer";
import type { L2Session } from "../../../sdk/layer2/sequencerApi";
import type { SessionId } from "../../../sdk/layer2/terms";
import type { Fetch } from "../../../sdk/transport/fetch";
import {
  enter,
  keyOwner,
  memoryKeyStore,
  returning,
  takeOverSeat,
  type PlayerAccount,
  type Owner,
} from "../../../sdk/site/playerAccount";
import { findTable } from "../../../sdk/site/lobby";
import type { FromLobby, MatchmakingTicket } from "../../../protocol/api/lobby";
import type { SocketLike } from "../../../sdk/transport/reconnectingSocket";
import type { Server } from "../../../sdk/site/server";
import type { ReadyNetwork } from "../../../protocol/api/siteNetwork";
import { CORE_CONTRACT_NAMES, type OnchainConfig } from "../../../protocol/api/onchainConfig";
import { memoryTextStore } from "../../../devnet/traffic/newcomer";
import { encodeLeaf } from "../../../protocol/layer2/ledger/leaves";
import { isOpen, isPartial } from "../../../web/src/chain/journal";
import { keyWallet } from "../../../web/src/chain/keyWallet";
import type { Review } from "../../../web/src/ui/review";
import { reviewTotal } from "../../../web/src/ui/reviewTotal";
import { UserFacingError } from "../../../web/src/ui/userFacingError";
import { Site, type Token } from "../../../web/src/chain/site";
import { connectAccount, type ConnectedAccount } from "../../../web/src/chain/transact";
import { installApps } from "../../../web/src/chain/webApps";
import { findPostedSession } from "../../../web/src/features/play/table/postedSession";
import { withdraw, forceWithdrawal } from "../../../web/src/features/wallet/withdrawals";
import { plansFor } from "../../../web/src/features/wallet/funding/plans";
import { sendRest } from "../../../web/src/features/wallet/sendRest";
import { inTransit } from "../../../web/src/features/wallet/inTransit";
import { assetsOnLayer2 } from "../../../web/src/features/wallet/layer2Assets";
import { codeOf, failureOf } from "../../support/failures";
import { accountOf, balanceOf, now } from "../../support/layer2/sequencer";
import { VENUE, walletOf, withScene, type Scene } from "../../support/scenes/layer2Scene";
import { randomWallet } from "../../support/randomWallet";
import { paidIn } from "../../support/web/reviews";
import { readSpendable } from "../../../web/src/chain/spendable";
import { shortfallText } from "../../../web/src/features/wallet/funding/shortfallText";

const WAGER = 10n ** 17n;
const BUDGET = 5n * WAGER;
const FUNDS = 100n * WAGER;
const DEPOSIT_PRICE = 1_000n;
const TICKET: MatchmakingTicket = {
  gameId: 1,
  stake: `${WAGER}`,
  seats: 2,
  moveSeconds: 3_600,
  lifeSeconds: 360_000,
  allowsItems: false,
};
const NETWORK: ReadyNetwork = {
  state: "ready",
  name: "test",
  id: "test",
  chainId: Number(VENUE.chainId),
  rollup: VENUE.rollup,
  challengeSeconds: 60,
  isTestnet: false,
  games: {},
  stake: `${WAGER}`,
  exitFee: "7",
};

/** Rules of a game that accepts every move. */
const rules = (): RulesResult => ({ state: new Uint8Array(3) });

/** Answers of the site and of layer 1. */
interface Script {
  /** The lobby's messages after a wish. */
  lobby?: readonly FromLobby[];
  /** True if the sequencer executes each transaction, says that it was refused, and hides the seat. */
  denies?: boolean;
  isUnavailable?: boolean;
  /** Makes submissions fail, either before they reach the sequencer or after it has executed them. */
  drops?: "requests" | "responses" | undefined;
  /** True if the sequencer has no receipts, and rejects every transaction because of its nonce. */
  forgets?: boolean;
  /** True if the sequencer rejects every transaction without executing it. */
  rejects?: boolean;
  /** The sponsor's fast withdrawal limit, in wei. */
  max?: bigint;
  /** The balance of every address on layer 1. */
  wei?: bigint;
  /** Answers about a running table that are lost. */
  losses?: number;
  /** Wei that the vault keeps for the receiver. */
  owed?: bigint;
  /** Seconds by which layer 1 is behind the sequencer. */
  lag?: bigint;
  /** Hash of the exit that layer 1 has advanced. */
  filled?: string;
  /** Requests to the sponsor to force a transaction. */
  forced?: { signed: string }[];
}

function serverOf({ baseUrl, api }: Scene, script: Script): Server {
  const layer1 = ({ method, params }: { method: string; params: [{ data: string }] }): unknown => {
    if (method === "eth_getCode") return "0x";
    if (method === "eth_gasPrice") return "0x1";
    if (method === "eth_getBalance") return toQuantity(script.wei ?? 0n);
    if (method !== "eth_call") return { timestamp: toQuantity(now() - (script.lag ?? 0n)) };
    if (ROLLUP.parseTransaction(params[0])?.name === "depositPrice") return toBeHex(DEPOSIT_PRICE, 32);
    const call = ROLLUP_VAULT.parseTransaction(params[0]);
    const views: Record<string, unknown> = {
      owed: script.owed ?? 0n,
      areDepositsStopped: false,
      depositCapOf: 2n ** 128n - 1n,
      heldOf: 0n,
    };
    const name = call?.name ?? "";
    if (name in views) return ROLLUP_VAULT.dynamic.encodeFunctionResult(name, [views[name]]);
    return ROLLUP_VAULT.dynamic.encodeFunctionResult("fillOf", [
      call?.args[0] === script.filled ? VENUE.rollup : ZeroAddress,
      false,
    ]);
  };
  const fetcher: Fetch = async (url, init) => {
    const { pathname } = new URL(url);
    if (pathname === "/sponsor/forces") script.forced?.push(JSON.parse(init.body ?? "") as { signed: string });
    if (pathname.startsWith("/sponsor")) return Response.json({ max: `${script.max ?? 0n}` });
    if (script.forgets === true && pathname.startsWith("/rollup/transactions")) {
      return Response.json({ results: [{ error: "NONCE_USED" }] }, { status: init.body === undefined ? 404 : 200 });
    }
    if (script.rejects === true && pathname === "/rollup/transactions") {
      const { transactions } = JSON.parse(init.body ?? "") as { transactions: string[] };
      const results = transactions.map((signed) => ({ hash: keccak256(signed), error: "WRONG_PHASE", message: "" }));
      return Response.json({ results });
    }
    if (pathname === "/rpc") {
      const calls = JSON.parse(init.body ?? "") as Parameters<typeof layer1>[0];
      const result = (call: typeof calls, id = 0) => ({ id, result: layer1(call) });
      return Response.json(Array.isArray(calls) ? calls.map(result) : result(calls));
    }
    if (pathname.startsWith("/api")) {
      const leaves = await Promise.all(
        [accountOf(0), balanceOf(0)].map(async (index) => ({
          index,
          bytes: hexlify(encodeLeaf((await api.stateOf(index))!)),
        })),
      );
      return Response.json(leaves.find(({ index }) => pathname === `/api/leaves/${index}`) ?? { rows: leaves });
    }
    if (script.isUnavailable === true) throw new TypeError("no answer");
    // Unlike a lost connection, a response that cannot be read is not worth repeating at once.
    const isDropped = script.drops !== undefined && pathname === "/rollup/transactions";
    if (isDropped && script.drops === "responses") await fetch(url, init);
    if (isDropped) return Response.json({});
    const response = await fetch(url, init);
    if (script.losses && (await response.clone().text()).includes('"running"') && script.losses--) {
      throw new TypeError("lost");
    }
    if (script.denies !== true) return response;
    const reply = (await response.clone().json()) as { phase?: string; results?: { hash: string }[] };
    if (reply.phase === "running") return Response.json({}, { status: 404 });
    if (reply.results === undefined) return response;
    return Response.json({ results: reply.results.map(({ hash }) => ({ hash, error: "WRONG_PHASE", message: "" })) });
  };
  return { origin: baseUrl, fetcher, connect: () => lobbySaying(script.lobby ?? []) };
}

/** A site at which only the indexer responds. It has the scene's current leaves, and the events of one table. */
function indexerOf({ baseUrl, api }: Scene, table: SessionId): Server {
  const fetcher: Fetch = async (url) => {
    const { pathname, searchParams } = new URL(url);
    if (pathname === "/api/events") {
      const isKnown = searchParams.get("subject") === `session:${toBeHex(table.opening, 32)}`;
      return Response.json({ rows: isKnown ? [{ args: { session: table.index } }] : [] });
    }
    const leaf = await api.stateOf(Number(pathname.replace("/api/leaves/", "")));
    return Response.json({ bytes: hexlify(encodeLeaf(leaf!)) });
  };
  return { origin: baseUrl, fetcher };
}

/** A socket of a lobby that says all of its messages at once, then closes. */
function lobbySaying(messages: readonly FromLobby[]): SocketLike {
  const events = new EventTarget();
  setImmediate(() => {
    for (const message of messages) {
      events.dispatchEvent(new MessageEvent("message", { data: JSON.stringify(message) }));
    }
    events.dispatchEvent(new Event("close"));
  });
  const addEventListener = events.addEventListener.bind(events) as SocketLike["addEventListener"];
  return { readyState: 1, send: () => undefined, close: () => undefined, addEventListener };
}

/** A browser of a funded player, which counts the uses of the owner's key. */
function deviceOf(scene: Scene, number: number, script: Script = {}) {
  const { address, privateKey } = walletOf(number);
  const keys = memoryKeyStore();
  const unlock = async (): Promise<string> => {
    owner.prompts++;
    return privateKey;
  };
  const owner: Owner & { prompts: number } = { ...keyOwner(address, unlock), prompts: 0 };
  const server = serverOf(scene, script);
  const signIn = (wager = WAGER) => enter(server, NETWORK, owner, keys, wager);
  /** The session IDs that `onWager` has reported. */
  const wagers: bigint[] = [];
  /** Lets the lobby say these messages, once. */
  const seek = async (lobby: readonly FromLobby[], ticket = TICKET, player?: PlayerAccount) => {
    const ended = new AbortController();
    script.lobby = lobby;
    const onStage = (stage: string): void => void (stage === "offline" && ended.abort());
    const onWager = (opening: bigint): void => void wagers.push(opening);
    return findTable({ server, player: player ?? (await signIn()), ticket, onStage, onWager, signal: ended.signal });
  };
  const open = async (more = {}): Promise<L2Session> => {
    const { account, balance } = await signIn();
    const terms = {
      ...TICKET,
      game: scene.game,
      stake: WAGER,
      players: 2,
      setup: new Uint8Array(),
      startBy: now() + 60n,
    };
    return (await scene.api.session((await account.openSession(balance, { ...terms, ...more })).session)) as L2Session;
  };
  return { server, owner, keys, signIn, seek, open, wagers };
}

const OPEN: FromLobby = { type: "open", guests: [walletOf(1).address.toLowerCase()] };
const join = ({ index }: L2Session): FromLobby => ({ type: "join", session: index });

/** The first player as a holder, with the coin and the reviews that it was shown. */
function accountAt(scene: Scene, script: Script) {
  const { address, privateKey } = walletOf(0);
  const contracts = Object.fromEntries(
    CORE_CONTRACT_NAMES.map((name) => [name, VENUE.rollup]),
  ) as OnchainConfig["contracts"];
  const optional = { SwapRouter: VENUE.rollup };
  const chains = [
    { chainId: NETWORK.chainId, name: "Home", nativeSymbol: "BNB", walletRpc: "", gateway: VENUE.rollup, optional },
  ];
  const site = new Site(serverOf(scene, script), NETWORK, { chains, contracts, tokens: [] });
  const wallet = keyWallet(site, { address, unlock: async () => privateKey });
  const reviews = [] as Review[];
  const user = connectAccount(site, { address, wallet }, memoryTextStore(), async (shown) => void reviews.push(shown));
  return { user, reviews, nativeToken: site.tokens[0] as Token };
}

describe("Web app: a player with an L2 account", () => {
  it("loses at most one wager if a malicious sequencer executes its requests to join tables but reports them as rejected [WEBAPP-8]", () =>
    withScene(rules, FUNDS, async (scene) => {
      const accomplice = deviceOf(scene, 1);
      const tables = [await accomplice.open(), await accomplice.open(), await accomplice.open()];
      const script: Script = {};
      const { seek, signIn } = deviceOf(scene, 0, script);
      const player = await signIn();
      script.denies = true;
      expect(await failureOf(seek(tables.flatMap((table) => [join(table), { type: "waiting" }])))).to.equal(
        "NOBODY_SAT",
      );
      expect(await player.account.balance(0)).to.include({ amount: FUNDS - WAGER });
    }));

  it("joins no table whose settings differ from its matchmaking ticket, even if the lobby sends it there [WEBAPP-5]", () =>
    withScene(rules, FUNDS, async (scene) => {
      const { open } = deviceOf(scene, 1);
      const { seek } = deviceOf(scene, 0);
      const others = [
        { stake: WAGER / 2n },
        { moveSeconds: 3_601, lifeSeconds: 360_100 },
        { setup: Uint8Array.of(1) },
        { allowsItems: true },
        { startBy: now() + 3_600n },
      ];
      for (const other of others) {
        expect(await seek([join(await open(other))]), Object.keys(other).join()).to.equal(undefined);
      }
      const table = await open();
      expect(
        await seek([join(table)], {
          ...TICKET,
          players: [0, 2].map((number) => walletOf(number).address.toLowerCase()),
        }),
      ).to.equal(undefined);
      expect(await seek([join(table)])).to.include({ opening: table.opening });
    }));

  it("pays one wager if the lobby sends it to the same table three times, and can join a table despite a lost response", () =>
    withScene(rules, FUNDS, async (scene) => {
      const { open } = deviceOf(scene, 1);
      const { seek, signIn } = deviceOf(scene, 0, { losses: 1 });
      const large = await open({ players: 6 });
      const small = await open();
      expect(await failureOf(seek([large, large, large].map(join), { ...TICKET, seats: 6 }))).to.equal("NOBODY_SAT");
      expect(await signIn()).to.include({ budget: BUDGET - WAGER });
      expect(await seek([join(small)])).to.include({ opening: small.opening });
    }));

  it("pays one wager if the sequencer hides the seat that it took, and the lobby sends it to the same table again", () =>
    withScene(rules, FUNDS, async (scene) => {
      const table = await deviceOf(scene, 1).open({ players: 3 });
      const { seek, signIn } = deviceOf(scene, 0);
      const player = await signIn();
      const { api } = player;
      const submit = api.submit.bind(api);
      const session = api.session.bind(api);
      let isHidden = false;
      api.submit = async (...given) => {
        const [receipt] = await submit(...given);
        api.submit = submit;
        isHidden = true;
        return [{ hash: `${receipt?.hash}`, error: "WRONG_PHASE", message: "" }];
      };
      // The sequencer denies the table after each failure, and shows it again for the next offer.
      let reads = 0;
      api.session = async (id) => (isHidden && [0, 2].includes(reads++) ? undefined : session(id));
      const outcome = await failureOf(seek([table, table, table].map(join), { ...TICKET, seats: 3 }, player));
      expect([(await signIn()).budget, outcome]).to.deep.equal([BUDGET - WAGER, "NOBODY_SAT"]);
    }));

  const SELF = walletOf(0).address.toLowerCase();
  const FRIEND = walletOf(1).address.toLowerCase();
  const THIRD = walletOf(2).address.toLowerCase();
  const AMONG_FRIENDS = { ...TICKET, seats: 3, players: [SELF, FRIEND, THIRD] };
  const WRONG_GUESTS = {
    "anyone can join": [],
    "one player has two seats": [FRIEND, FRIEND],
    "the opener has two seats": [SELF, FRIEND],
  };
  for (const [title, guests] of Object.entries(WRONG_GUESTS)) {
    it(`neither opens nor joins a table at which ${title}, if its ticket lists the players`, () =>
      withScene(rules, FUNDS, async (scene) => {
        const { seek, signIn } = deviceOf(scene, 0);
        const table = await deviceOf(scene, 1).open({ players: 3, guests });
        for (const offer of [{ type: "open", guests } as const, join(table)]) {
          expect(await seek([offer], AMONG_FRIENDS), offer.type).to.equal(undefined);
        }
        expect(await signIn()).to.include({ budget: BUDGET });
      }));
  }

  it("leaves a table that no opponent joins, and stays in the matchmaking queue only if there is no wager", () =>
    withScene(rules, FUNDS, async (scene) => {
      const { seek, signIn } = deviceOf(scene, 0);
      const messages: readonly FromLobby[] = [OPEN, { type: "waiting" }, OPEN];
      expect(await failureOf(seek(messages))).to.equal("NOBODY_SAT");
      expect(await seek(messages, { ...TICKET, stake: "0" })).to.equal(undefined);
      const { account, budget } = await signIn();
      expect([(await account.balance(0))?.amount, budget]).to.deep.equal([FUNDS, BUDGET - WAGER]);
      expect(await scene.api.sessionsOf(account.index)).to.deep.equal([]);
    }));

  it("opens a table without a wager even if another tab has used its cached nonce", () =>
    withScene(rules, FUNDS, async (scene) => {
      const { server, owner, keys, signIn } = deviceOf(scene, 0);
      const first = await signIn();
      const otherTab = await returning(server, NETWORK, owner.address, { ...keys });
      const terms = { ...TICKET, game: scene.game, stake: 0n, players: 2, setup: new Uint8Array() };
      for (const [at, player] of [otherTab, first, otherTab].entries()) {
        await player?.account.openSession(first.balance, { ...terms, startBy: now() + 60n + BigInt(at) });
      }
      expect(await scene.api.sessionsOf(first.account.index)).to.have.length(3);
    }));

  it("has its retry stopped with NONCE_MOVED if the sequencer opened its table but reported the request as rejected", () =>
    withScene(rules, FUNDS, async (scene) => {
      const script: Script = {};
      const { signIn, seek } = deviceOf(scene, 0, script);
      await signIn();
      script.denies = true;
      expect([await failureOf(seek([OPEN])), await failureOf(seek([OPEN]))]).to.deep.equal([
        "WRONG_PHASE",
        "NONCE_MOVED",
      ]);
    }));

  for (const role of ["opens", "joins"]) {
    it(`finds its running game in the posted batches if it ${role} a table and the sequencer denies that`, () =>
      withScene(rules, FUNDS, async (scene) => {
        const script: Script = {};
        const { signIn, seek, wagers } = deviceOf(scene, 0, script);
        const accomplice = deviceOf(scene, 1);
        const { account } = await signIn();
        const offer = role === "opens" ? OPEN : join(await accomplice.open());
        script.denies = true;
        await failureOf(seek([offer]));
        const [index = 0] = await scene.api.sessionsOf(account.index);
        const { opening } = (await scene.api.session(index)) as L2Session;
        expect(wagers).to.deep.equal([opening]);
        if (role === "opens") await accomplice.seek([{ type: "join", session: index }]);

        const indexer = indexerOf(scene, { index, opening });
        expect(await findPostedSession(indexer, opening)).to.include({ index, opening, phase: "running" });
        expect(await findPostedSession(indexer, opening + 1n)).to.equal(undefined);
      }));
  }

  it("still has its retry stopped with NONCE_MOVED if the lobby sent a second offer behind the one that failed", () =>
    withScene(rules, FUNDS, async (scene) => {
      const script: Script = {};
      const { signIn, seek } = deviceOf(scene, 0, script);
      await signIn();
      script.denies = true;
      expect(await failureOf(seek([OPEN, OPEN]))).to.equal("WRONG_PHASE");
      expect(await failureOf(seek([OPEN]))).to.equal("NONCE_MOVED");
    }));

  it("cannot wager with a session key made for free play, and is asked to sign again only once a key's wager budget is spent [WEBAPP-8]", () =>
    withScene(rules, FUNDS, async (scene) => {
      const { owner, signIn, open, seek } = deviceOf(scene, 0);
      const first = await signIn(0n);
      expect(await failureOf(seek([OPEN], TICKET, first))).to.equal("OVER_BUDGET");
      await first.account.revokeKey(first.key);
      const { key } = await signIn();
      for (let wagered = 0n; wagered < BUDGET; wagered += WAGER) await open();
      expect(owner.prompts).to.equal(2);
      expect(await signIn()).to.include({ key, budget: BUDGET });
      expect(owner.prompts).to.equal(3);
    }));

  it("stays signed in on four devices, and a fifth device replaces the first", () =>
    withScene(rules, FUNDS, async (scene) => {
      const devices = Array.from({ length: 5 }, () => deviceOf(scene, 0));
      for (const { signIn } of devices) await signIn();
      const guests = await Promise.all(
        devices.map(({ server, owner, keys }) => returning(server, NETWORK, owner.address, keys)),
      );
      expect(guests.map((player) => player !== undefined)).to.deep.equal([false, true, true, true, true]);
    }));

  it("moves its seat in a running game to a second device, after which the first device cannot move", () =>
    withScene(rules, FUNDS, async (scene) => {
      const first = deviceOf(scene, 0);
      const second = deviceOf(scene, 0);
      const other = deviceOf(scene, 1);
      const session = await first.open();
      await other.seek([join(session)]);
      await takeOverSeat(second.server, NETWORK, second.owner, second.keys, session, {
        account: accountOf(0),
        player: 0,
      });
      const move = async ({ signIn }: typeof first) => (await signIn()).account.play(session, 0, Uint8Array.of(1));
      expect(await failureOf(move(first))).not.to.equal("done");
      await move(second);
      expect([first.owner.prompts, second.owner.prompts]).to.deep.equal([1, 1]);
    }));

  it("has every new budget approved before its owner signs, both to sign in and to move a seat [WEBAPP-22]", () =>
    withScene(rules, FUNDS, async (scene) => {
      const first = deviceOf(scene, 0);
      const session = await first.open();
      const asked: bigint[] = [];
      const approveBudget = async (budget: bigint): Promise<void> => {
        asked.push(budget);
        throw new UserFacingError("CANCELLED", "");
      };
      await enter(first.server, NETWORK, { ...first.owner, approveBudget }, first.keys, WAGER);
      expect(asked).to.deep.equal([]);

      const { server, owner, keys } = deviceOf(scene, 0);
      const declining = { ...owner, approveBudget };
      const seat = { account: accountOf(0), player: 0 };
      expect(await codeOf(enter(server, NETWORK, declining, keys, WAGER))).to.equal("CANCELLED");
      expect(await codeOf(takeOverSeat(server, NETWORK, declining, keys, session, seat))).to.equal("CANCELLED");
      expect(asked).to.deep.equal([BUDGET, BUDGET]);
      expect(owner.prompts).to.equal(0);
    }));

  it("derives signed deadlines from L1's clock instead of the sequencer's [WEBAPP-9]", () =>
    withScene(rules, FUNDS, async (scene) => {
      const { seek } = deviceOf(scene, 0, { lag: 1_000n });
      expect(await failureOf(seek([OPEN]))).to.equal("WRONG_TIME");
    }));

  it("signs in to its funded L2 account, even if an attacker created a dust account for it first [WEBAPP-10]", () =>
    withScene(rules, FUNDS, async (scene) => {
      const stranger = await scene.account(1);
      const { address } = walletOf(7);
      const { signIn } = deviceOf(scene, 7);
      await stranger.transferToNew(balanceOf(1), address, 1n, 0);
      await signIn();
      const { leaves } = await stranger.transferToNew(balanceOf(1), address, WAGER, 0);
      expect(await signIn()).to.include({ balance: leaves[1], budget: BUDGET });
    }));

  it("is warned before a transfer to an address that has no L2 account", () =>
    withScene(rules, FUNDS, async (scene) => {
      const { user, reviews } = accountAt(scene, {});
      const [coins] = (await assetsOnLayer2(user.site, user.address)).rows;
      for (const { address } of [walletOf(1), randomWallet()]) await coins?.send(user, address, WAGER);
      expect(reviews.map(({ warning }) => warning !== undefined)).to.deep.equal([false, true]);
    }));

  it("withdraws to any address, and sees the withdrawal as paid only once L1 has paid that exact withdrawal", () =>
    withScene(rules, FUNDS, async (scene) => {
      const script: Script = { filled: keccak256("0x") };
      const { user, reviews, nativeToken } = accountAt(scene, script);
      const to = randomWallet().address;
      await withdraw(user, nativeToken, FUNDS / 2n, to);
      expect(reviews).to.have.lengthOf(1);
      expect(reviews[0]).to.include({ to, arrives: "4.994999999999999993 BNB" });
      expect(paidIn(reviews[0])).to.equal("5 BNB");
      const [exit] = (await scene.api.exitsOf(user.address.toLowerCase())) as [Exit];
      expect(exit).to.include({ receiver: to.toLowerCase(), amount: FUNDS / 2n, fee: FUNDS / 2_000n + 7n });
      const isPaid = async () => (await inTransit(user)).map(({ state }) => state === "Paid");
      expect(await isPaid()).to.deep.equal([false]);
      script.filled = keccak256(exitBytes(exit));
      expect(await isPaid()).to.deep.equal([true]);
      script.owed = exit.amount;
      expect(await isPaid()).to.deep.equal([false]);
    }));

  for (const drops of ["requests", "responses"] as const) {
    it(`pays exactly once, and confirms it after a reload, if ${drops} are lost while it submits a transfer`, () =>
      withScene(rules, FUNDS, async (scene) => {
        const script: Script = { drops };
        const { user } = accountAt(scene, script);
        const [coins] = (await assetsOnLayer2(user.site, user.address)).rows;
        const pay = () => codeOf(coins!.send(user, walletOf(1).address, WAGER));
        expect([await pay(), await pay()]).to.deep.equal(["PENDING", "STILL_OPEN"]);
        script.drops = undefined;
        const { journal } = connectAccount(user.site, user, user.store, user.review);
        expect(await journal.poll(user.site, journal.entries()[0]?.id ?? "")).to.include({ state: "done" });
        expect(await pay()).to.equal("done");
        expect((await assetsOnLayer2(user.site, user.address)).rows[0]?.amount).to.equal(FUNDS - 2n * WAGER);
      }));
  }

  for (const isReloaded of [false, true]) {
    it(`has its first retry of a transfer stopped with NONCE_MOVED if the sequencer withholds the receipt${isReloaded ? ", after a reload" : ""}`, () =>
      withScene(rules, FUNDS, async (scene) => {
        const script: Script = { drops: "responses" };
        let { user } = accountAt(scene, script);
        const [coins] = (await assetsOnLayer2(user.site, user.address)).rows;
        const pay = () => codeOf(coins!.send(user, walletOf(1).address, WAGER));
        expect(await pay()).to.equal("PENDING");
        Object.assign(script, { drops: undefined, forgets: true });
        if (isReloaded) user = connectAccount(user.site, user, user.store, user.review);
        await user.journal.poll(user.site, user.journal.entries()[0]?.id ?? "");
        script.forgets = false;
        expect([await pay(), await pay()]).to.deep.equal(["NONCE_MOVED", "done"]);
      }));
  }

  describe("when a payment is split into parts", () => {
    /** A transfer of this amount has two parts. */
    const PRECISE = 1_234_567_890_123_456_789n;
    const RECEIVER = walletOf(1).address;
    const totalOf = async ({ site }: ConnectedAccount, owner: string) =>
      (await assetsOnLayer2(site, owner)).rows[0]?.amount ?? 0n;
    const reloaded = (user: ConnectedAccount) => connectAccount(user.site, user, user.store, user.review);
    const partialOf = ({ journal }: ConnectedAccount) => journal.entries().find(isPartial);

    async function transfer(user: ConnectedAccount, to = RECEIVER): Promise<void> {
      const [coins] = (await assetsOnLayer2(user.site, user.address)).rows;
      await coins?.send(user, to, PRECISE);
    }

    /** Runs a payment in a tab that closes just before or after one of its writes. Returns false if it has fewer. */
    function closingAt(user: ConnectedAccount, point: number, pay: (tab: ConnectedAccount) => Promise<void>) {
      let points = 0;
      const pass = (): void => {
        if (points++ >= point) throw new Error("the tab was closed");
      };
      const setItem = (key: string, value: string): void => {
        pass();
        user.store.setItem(key, value);
        pass();
      };
      const store = { getItem: (key: string) => user.store.getItem(key), setItem };
      return pay(connectAccount(user.site, user, store, user.review)).then(
        () => false,
        () => points > point,
      );
    }

    /** Does what the page and its user do after a reload. */
    async function finish(user: ConnectedAccount): Promise<void> {
      for (const entry of user.journal.entries().filter(isOpen)) {
        // The journal resends a transaction once the tab that signed it must have stopped.
        user.journal.put({ ...entry, at: 0 });
        expect(await user.journal.poll(user.site, entry.id)).to.include({ state: "done" });
      }
      const partial = partialOf(user);
      if (partial !== undefined) await sendRest(user, partial);
      expect(partialOf(user)).to.equal(undefined);
    }

    it("transfers the whole amount once, or nothing at all, wherever the tab is closed", () =>
      withScene(rules, 10n * FUNDS, async (scene) => {
        const received: bigint[] = [];
        for (let isClosed = true; isClosed;) {
          const { user } = accountAt(scene, {});
          const to = randomWallet().address;
          isClosed = await closingAt(user, received.length, (tab) => transfer(tab, to));
          await finish(user);
          received.push(await totalOf(user, to));
        }
        expect(received).to.deep.equal([0n, ...Array<bigint>(8).fill(PRECISE)]);
      }));

    it("withdraws the whole amount from two balances once if the tab is closed between them", () =>
      withScene(rules, FUNDS, async (scene) => {
        const { user, nativeToken } = accountAt(scene, {});
        const stranger = new L2Account(scene.api, accountOf(1), await walletSigner(walletOf(1), VENUE));
        await stranger.transferToNew(balanceOf(1), user.address, WAGER, 0);
        const amount = FUNDS + WAGER / 2n;
        expect(await closingAt(user, 3, (tab) => withdraw(tab, nativeToken, amount, RECEIVER))).to.equal(true);
        expect(partialOf(user)).to.include({ left: `${WAGER / 2n}` });
        await finish(user);
        const exits = await scene.api.exitsOf(user.address.toLowerCase());
        expect(exits.map(({ receiver }) => receiver)).to.deep.equal(Array(2).fill(RECEIVER.toLowerCase()));
        expect(await totalOf(user, user.address)).to.equal(WAGER / 2n);
      }));

    it("keeps the rest if the sequencer rejects it, and records nothing if it rejects the first part", () =>
      withScene(rules, FUNDS, async (scene) => {
        const script: Script = { rejects: true };
        const { user } = accountAt(scene, script);
        expect(await codeOf(transfer(user))).to.equal("L2_REJECTED");
        expect(user.journal.entries()).to.deep.equal([]);
        script.rejects = false;
        await closingAt(user, 3, transfer);
        const partial = partialOf(user)!;
        script.rejects = true;
        expect(await codeOf(sendRest(reloaded(user), partial))).to.equal("L2_REJECTED");
        expect(partialOf(user)).to.deep.equal(partial);
      }));

    it("sends the rest only once if two tabs offer it, and not again if the user stopped waiting for a part", () =>
      withScene(rules, FUNDS, async (scene) => {
        const script: Script = { drops: "responses" };
        const { user } = accountAt(scene, script);
        await codeOf(transfer(user));
        script.drops = undefined;
        user.journal.forget(user.journal.entries().find(isOpen)!.id);
        const partial = partialOf(user)!;
        await sendRest(reloaded(user), partial);
        expect(await codeOf(sendRest(reloaded(user), partial))).to.equal("PARTLY_SENT");
        expect(await totalOf(user, RECEIVER)).to.equal(FUNDS + PRECISE);
      }));
  });

  describe("when funds must move between L1 and L2 to pay for an action", () => {
    const progress = (signal = new AbortController().signal) => ({ signal, report: () => undefined });

    async function withdrawalPlan(scene: Scene, script: Script) {
      const account = accountAt(scene, Object.assign(script, { max: FUNDS }));
      const { plans } = await plansFor(account.user, {
        token: account.nativeToken,
        amount: WAGER,
        held: 0n,
        message: "",
      });
      return { ...account, plan: plans[0]! };
    }

    it("gets NOT_FUNDED if the sequencer has not confirmed the withdrawal that should fund the action", () =>
      withScene(rules, FUNDS, async (scene) => {
        const { plan, reviews } = await withdrawalPlan(scene, { drops: "responses" });
        expect([await codeOf(plan.run(progress())), reviews]).to.deep.equal(["NOT_FUNDED", []]);
      }));

    it("is asked to confirm again if only a slow withdrawal is still available, and then gets NOT_FUNDED instead of waiting", () =>
      withScene(rules, FUNDS, async (scene) => {
        const script: Script = {};
        const { plan, reviews } = await withdrawalPlan(scene, script);
        script.max = 0n;
        expect([await codeOf(plan.run(progress())), reviews.length]).to.deep.equal(["NOT_FUNDED", 1]);
      }));

    it("signs no withdrawal if it cancels the action, and can still make a withdrawal afterward", () =>
      withScene(rules, FUNDS, async (scene) => {
        const { plan, user, nativeToken } = await withdrawalPlan(scene, {});
        expect(await codeOf(plan.run(progress(AbortSignal.abort())))).to.equal("CANCELLED");
        await withdraw(user, nativeToken, WAGER, user.address);
        expect(await scene.api.exitsOf(user.address.toLowerCase())).to.have.lengthOf(1);
      }));

    it("waits for its earlier deposit to arrive on L2 instead of sending another", () =>
      withScene(rules, FUNDS, async (scene) => {
        const { user, nativeToken: token } = accountAt(scene, { wei: FUNDS });
        const values: Record<string, unknown> = { entry: 99, asset: 0, amount: 1 };
        const event = ROLLUP_VAULT.dynamic.getEvent("Deposited")!;
        const args = event.inputs.map(({ name, type }) => values[name] ?? (type === "address" ? user.address : 0));
        const log = { address: user.site.contracts.RollupVault, ...ROLLUP_VAULT.dynamic.encodeEventLog(event, args) };
        user.journal.put({ id: "first", label: "", chainId: NETWORK.chainId, at: 0, state: "done", logs: [log] });
        const { plans } = await plansFor(user, { token, amount: WAGER, held: 0n, isLayer2: true, message: "" });
        const closed = new AbortController();
        const waiting = plans[0]!.run({ signal: closed.signal, report: () => closed.abort({ code: "WAITED" }) });
        expect(await codeOf(waiting)).to.equal("WAITED");
      }));

    it("sees the deposit fee in the total of a plan that deposits the missing amount [WEBAPP-22]", () =>
      withScene(rules, FUNDS, async (scene) => {
        const { user, nativeToken: token } = accountAt(scene, { wei: FUNDS });
        const { plans } = await plansFor(user, { token, amount: WAGER, held: 0n, isLayer2: true, message: "" });
        const { terms } = plans[0]!;
        const total = reviewTotal(terms).map(({ amount }) => amount);
        expect(total).to.deep.equal([PRICE_MARGIN * DEPOSIT_PRICE + terms.gas!.wei]);
      }));

    it("can spend its game balance on the home chain, and exactly its Max is covered with gas to spare [WEBAPP-22]", () =>
      withScene(rules, FUNDS, async (scene) => {
        const { user, nativeToken: token } = accountAt(scene, { wei: WAGER, max: FUNDS });
        const { held, max } = await readSpendable(user.site, token, user.address);
        expect(held).to.equal(FUNDS + WAGER);
        const { plans, gap } = await plansFor(user, { token, amount: max, held: WAGER, message: "" });
        expect([plans.length, gap?.missing]).to.deep.equal([1, 0n]);
        expect(plans[0]?.terms.moves).to.match(/^10 BNB/);
      }));

    it("can spend only its balance on the home chain while the sequencer is unavailable", () =>
      withScene(rules, FUNDS, async (scene) => {
        const { user, nativeToken } = accountAt(scene, { wei: WAGER, isUnavailable: true });
        expect(await readSpendable(user.site, nativeToken, user.address)).to.include({ held: WAGER });
      }));

    it("is asked for more only if both layers together lack funds, and adding the named amount is enough [WEBAPP-22]", () =>
      withScene(rules, FUNDS, async (scene) => {
        const { user, nativeToken: token } = accountAt(scene, { max: FUNDS });
        const offerFor = async (amount: bigint, held: bigint) => {
          const shortfall = { token, amount, held, message: "" };
          const found = await plansFor(user, shortfall);
          return { ...found, title: shortfallText(shortfall, found).title };
        };
        expect(await offerFor(WAGER, 0n)).to.include({ title: "Move BNB to continue" });
        const short = await offerFor(FUNDS + WAGER, 0n);
        expect(short.plans).to.deep.equal([]);
        expect(short.title).to.match(/^You need 0\.11\d* BNB more$/);
        expect((await offerFor(FUNDS + WAGER, short.gap?.missing ?? 0n)).plans).to.have.lengthOf(1);
      }));

    it("is told the price of a token that it cannot afford, and how much BNB is missing [WEBAPP-22]", () =>
      withScene(rules, FUNDS, async (scene) => {
        const { user, nativeToken } = accountAt(scene, { wei: 0n, max: FUNDS });
        const quotePurchase = async () => ({ costWei: 120n * WAGER, minOut: FUNDS, buy: async () => undefined });
        installApps([{ contract: "SwapRouter", wallet: { quotePurchase } }]);
        const token = { ...nativeToken, symbol: "GOLD", address: walletOf(5).address, asset: undefined };
        const shortfall = { token, amount: FUNDS, held: 30n * WAGER, message: "" };
        const found = await plansFor(user, shortfall).finally(() => installApps([]));
        const { title, sentences } = shortfallText(shortfall, found);
        expect([found.plans, title]).to.deep.equal([[], "You need 7 GOLD more"]);
        expect(sentences.join()).to.match(/7 GOLD is about 12 BNB.*have 10 BNB.*need 2\.01\d* BNB/);
      }));

    it("sees the full price of a token purchase, even if only part of it has to be withdrawn from L2", () =>
      withScene(rules, FUNDS, async (scene) => {
        const { user, nativeToken } = accountAt(scene, { wei: 9n * WAGER, max: FUNDS });
        const quotePurchase = async () => ({ costWei: 10n * WAGER, minOut: 1n, buy: async () => undefined });
        installApps([{ contract: "SwapRouter", wallet: { quotePurchase } }]);
        const token = { ...nativeToken, symbol: "GOLD", address: walletOf(5).address };
        const { plans } = await plansFor(user, { token, amount: 1n, held: 0n, message: "" }).finally(() =>
          installApps([]),
        );
        expect(paidIn(plans[0]?.terms)).to.equal("1 BNB");
        expect(plans[0]?.terms.moves).to.match(/^0\.10\d+ BNB/);
      }));
  });

  it("asks the sponsor to force a withdrawal through L1 if the sequencer rejects it, and gets the code FORCED", () =>
    withScene(rules, FUNDS, async (scene) => {
      const script: Script = { forced: [], denies: true };
      const { user, nativeToken } = accountAt(scene, script);
      const error = await withdraw(user, nativeToken, FUNDS, user.address).catch((thrown: unknown) => thrown);
      expect(error).to.have.property("code", "FORCED");
      expect(script.forced).to.have.lengthOf(1);
      expect(user.journal.entries()[0]).to.include({ state: "sent", isForced: true });
    }));

  it("signs a valid forced withdrawal of its last posted balance while the sequencer is unavailable", () =>
    withScene(rules, FUNDS, async (scene) => {
      const script: Script = { forced: [], isUnavailable: true };
      const { user, nativeToken } = accountAt(scene, script);
      await forceWithdrawal(user, nativeToken, user.address);
      await scene.api.submit(script.forced!.map(({ signed }) => getBytes(signed)));
      expect(await scene.api.exitsOf(user.address.toLowerCase())).to.have.nested.property("0.amount", FUNDS);
    }));
});
