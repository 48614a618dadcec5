import { expect } from "chai";
import { getBytes, hexlify, keccak256 } from "ethers";
import type { RulesAnswer, RulesCall } from "../../../protocol/layer2/transition/rulesCall";
import { ticTacToe, type TicTacToeView } from "../../../sdk/games/ticTacToe";
import { SequencerApi } from "../../../sdk/layer2/sequencerApi";
import { LedgerAccount } from "../../../sdk/layer2/ledgerAccount";
import { walletSigner } from "../../../sdk/layer2/ledgerSigner";
import type { Fetch } from "../../../sdk/transport/fetch";
import type { Guest } from "../../../web/src/play/guest";
import { progressOf, type PostedTable } from "../../../web/src/play/postedApi";
import { Table, type TableView } from "../../../web/src/play/table";
import { accountOf, balanceOf, now } from "../../support/layer2/sequencer";
import { VENUE, walletOf, withScene, type Scene } from "../../support/scenes/layer2Scene";
import { memorySecrets } from "../../support/games/boardGames";
import type { SessionId } from "../../../sdk/layer2/terms";

const FUNDS = 1_000n;
const STAKE = 100n;

/** Rules of tic-tac-toe in TypeScript: this test is not about the bytecode. */
function rules(call: RulesCall): RulesAnswer {
  if (call.call === "start") return { state: new Uint8Array(3) };
  if (call.call === "expire") return undefined;
  const view = ticTacToe.read(call.state);
  if (call.call === "outcome") {
    const shares = ticTacToe.result(view);
    return { over: shares !== undefined, shareBps: (shares ?? [5_000, 5_000]).map(BigInt) };
  }
  const cell = call.move[0] ?? 9;
  if (!ticTacToe.choices(view, call.player).includes(cell)) return undefined;
  const bits = BigInt(hexlify(call.state)) | (1n << BigInt(cell + 9 * call.player));
  return { state: Uint8Array.from([16n, 8n, 0n].map((shift) => Number((bits >> shift) & 255n))) };
}

describe("A seat at a table of the pages", () => {
  /** Seats two players. The first one's page uses `fetcher`. */
  async function seat(
    { endpoint, api, account, game }: Scene,
    fetcher: Fetch,
  ): Promise<readonly [Guest, Guest, SessionId]> {
    const own = new SequencerApi(endpoint, fetcher);
    const signer = await walletSigner(walletOf(0), VENUE);
    const ada = {
      address: signer.address,
      api: own,
      account: new LedgerAccount(own, accountOf(0), signer),
      ...{ balance: balanceOf(0), key: signer.address.toLowerCase(), budget: FUNDS },
    };
    const { address } = walletOf(1);
    const bob = {
      address,
      api,
      account: await account(1),
      balance: balanceOf(1),
      key: address.toLowerCase(),
      budget: FUNDS,
    };
    const terms = { players: 2, moveSeconds: 7_200, lifeSeconds: 720_000, setup: new Uint8Array() };
    const { session } = await ada.account.openSession(ada.balance, {
      ...terms,
      game,
      stake: STAKE,
      startBy: now() + 600n,
    });
    await bob.account.joinSession(session, bob.balance, now() + 600n);
    return [ada, bob, session];
  }

  const until = async (isSo: () => boolean): Promise<void> => {
    while (!isSo()) await new Promise((resolve) => setTimeout(resolve, 10));
  };

  it("makes a choice once where the answer is lost, and shows it as sent until the move is there", () =>
    withScene(rules, FUNDS, async (scene) => {
      let loses = false;
      const submitted: string[] = [];
      const lossy: Fetch = async (url, init) => {
        const response = await fetch(url, init);
        if (init.method === "POST") submitted.push(init.body ?? "");
        if (init.method !== "POST" || !loses) return response;
        loses = false;
        throw new TypeError("the line broke");
      };
      const [ada, bob, session] = await seat(scene, lossy);
      const views: TableView<TicTacToeView>[] = [];
      const table = new Table(ada, session, ticTacToe, memorySecrets(), (view) => views.push(view));
      const closed = new AbortController();
      const following = table.follow(closed.signal);
      await until(() => table.view.phase === "playing");
      loses = true;
      submitted.length = 0;
      table.choose(4);
      await until(() => table.view.game?.cells[4] === 0);
      expect(submitted).to.have.length(1);
      const since = views.slice(views.findIndex(({ isSending }) => isSending));
      const free = since.filter(({ game, isSending }) => !isSending && game?.cells[4] === undefined);
      expect(free).to.deep.equal([]);
      // The next choice is not mistaken for the one whose answer was lost.
      await bob.account.play(session, 1, Uint8Array.of(0));
      table.choose(8);
      await until(() => table.view.game?.cells[8] === 0);
      closed.abort();
      await following;
    }));

  it("says why a refused move waits, and sends it again", () =>
    withScene(rules, FUNDS, async (scene) => {
      let refuses = false;
      const limiting: Fetch = async (url, init) => {
        if (init.method !== "POST" || !refuses) return fetch(url, init);
        const { transactions } = JSON.parse(init.body ?? "") as { transactions: string[] };
        return Response.json({
          results: transactions.map((each) => ({ hash: keccak256(each), error: "RATE_LIMITED", message: "" })),
        });
      };
      const [ada, , session] = await seat(scene, limiting);
      const table = new Table(ada, session, ticTacToe, memorySecrets(), () => undefined);
      const closed = new AbortController();
      const following = table.follow(closed.signal);
      refuses = true;
      table.choose(4);
      await until(() => table.view.delay !== undefined);
      expect(table.view).to.include({ delay: "RATE_LIMITED", isSending: true, refusal: undefined });
      refuses = false;
      table.poll();
      await until(() => table.view.game?.cells[4] === 0);
      closed.abort();
      await following;
      expect(table.view.delay).to.equal(undefined);
    }));

  it("hands one signed move to the sponsor while the sequencer is silent, which is a valid one", () =>
    withScene(rules, FUNDS, async (scene) => {
      let isSilent = false;
      const silent: Fetch = (url, init) => (isSilent ? Promise.reject(new TypeError("no answer")) : fetch(url, init));
      const [ada, , session] = await seat(scene, silent);
      const handed: string[] = [];
      const forcing = { ask: async (signed: string) => void handed.push(signed), afterMs: 0 };
      const table = new Table(ada, session, ticTacToe, memorySecrets(), () => undefined, forcing);
      const closed = new AbortController();
      const following = table.follow(closed.signal);
      await until(() => table.view.phase === "playing");
      isSilent = true;
      table.choose(4);
      await until(() => handed.length === 2);
      expect([new Set(handed).size, table.view.forcing]).to.deep.equal([1, "accepted"]);
      await scene.api.submit([getBytes(handed[0] ?? "")]);
      isSilent = false;
      table.poll();
      await until(() => table.view.game?.cells[4] === 0);
      expect(table.view).to.include({ forcing: undefined, isSending: false });
      closed.abort();
      await following;
    }));

  /** Takes the sequencer's present table for the posted one. */
  async function post({ api }: Scene, session: SessionId, isCertified = () => false): Promise<PostedTable> {
    const whole = (await api.session(session))!;
    return {
      progress: progressOf(whole.players),
      state: whole.state,
      deadline: whole.deadline,
      isCertified: async () => isCertified(),
      whole: async () => whole,
    };
  }

  for (const lie of ["an old state", "another state", "no table"]) {
    it(`goes by the posted table and forces its move, if the sequencer shows ${lie}`, () =>
      withScene(rules, FUNDS, async (scene) => {
        let told: object | undefined;
        const lying: Fetch = async (url, init) =>
          told && url.includes("/sessions/")
            ? Response.json(told, { status: lie === "no table" ? 404 : 200 })
            : fetch(url, init);
        const [ada, bob, session] = await seat(scene, lying);
        const shown = async () =>
          (await (await fetch(`${scene.endpoint}/rollup/sessions/${session.index}`)).json()) as object;
        await ada.account.play(session, 0, Uint8Array.of(4));
        const old = await shown();
        await bob.account.play(session, 1, Uint8Array.of(0));
        told = lie === "another state" ? { ...(await shown()), state: "0x000410" } : old;
        const handed: string[] = [];
        const table = new Table(ada, session, ticTacToe, memorySecrets(), () => undefined, {
          ...{ ask: async (signed) => void handed.push(signed), afterMs: Infinity, posted: () => post(scene, session) },
        });
        const closed = new AbortController();
        const following = table.follow(closed.signal);
        await until(() => table.view.differs && table.view.game?.cells[0] === 1);
        table.choose(8);
        await until(() => handed.length > 0);
        await scene.api.submit([getBytes(handed[0] ?? "")]);
        told = undefined;
        table.compare();
        await until(() => !table.view.differs && table.view.game?.cells[8] === 0);
        closed.abort();
        await following;
      }));
  }

  it("forces a move that the sequencer refuses, or shows and does not post", () =>
    withScene(rules, FUNDS, async (scene) => {
      let [refuses, late] = [false, 0];
      const refusing: Fetch = async (url, init) => {
        if (init.method !== "POST" || !refuses) return fetch(url, init);
        const { transactions } = JSON.parse(init.body ?? "") as { transactions: string[] };
        return Response.json({
          results: transactions.map((each) => ({ hash: keccak256(each), error: "RULES_REFUSED", message: "" })),
        });
      };
      const [ada, , session] = await seat(scene, refusing);
      const [handed, first] = [[] as string[], await post(scene, session)];
      const table = new Table(ada, session, ticTacToe, memorySecrets(), () => undefined, {
        ...{ ask: async (signed) => void handed.push(signed), afterMs: 0, posted: async () => first },
        now: () => Number(now()) + late,
      });
      const closed = new AbortController();
      const following = table.follow(closed.signal);
      refuses = true;
      table.choose(4);
      await until(() => handed.length > 0);
      await scene.api.submit([getBytes(handed[0] ?? "")]);
      await until(() => table.view.game?.cells[4] === 0);
      expect(table.view).to.include({ differs: false, refusal: undefined });
      late = 700;
      await until(() => table.view.differs && table.view.game?.cells[4] === undefined);
      closed.abort();
      await following;
    }));

  it("goes on with a table whose ending the sequencer shows and does not post", () =>
    withScene(rules, FUNDS, async (scene) => {
      let late = 0;
      const inventing: Fetch = async (url, init) => {
        if (late === 0) return fetch(url, init);
        if (url.includes("/sessions/")) return Response.json({}, { status: 404 });
        const { index, opening } = session;
        const ending = { index, kind: "FinishedSession", opening: `${opening}`, game: 1, seats: [], state: "0x000e18" };
        return url.endsWith(`/leaves/${index}`) ? Response.json(ending) : fetch(url, init);
      };
      const [ada, , session] = await seat(scene, inventing);
      const [handed, first] = [[] as string[], await post(scene, session)];
      const table = new Table(ada, session, ticTacToe, memorySecrets(), () => undefined, {
        ...{ ask: async (signed) => void handed.push(signed), afterMs: Infinity, posted: async () => first },
        now: () => Number(now()) + late,
      });
      late = 1;
      const closed = new AbortController();
      const following = table.follow(closed.signal);
      await until(() => table.view.isPaid);
      late = 700;
      await until(() => table.view.differs && table.view.phase === "playing");
      expect(table.view.isPaid).to.equal(false);
      table.choose(4);
      await until(() => handed.length > 0);
      closed.abort();
      await following;
    }));

  it("reveals a secret above the site's stake only once the table is certified", () =>
    withScene(rules, FUNDS, async (scene) => {
      const [ada, , session] = await seat(scene, fetch);
      const revealing: typeof ticTacToe = {
        ...ticTacToe,
        followUp: async ({ cells }, _seat, secrets) =>
          cells[4] === undefined ? secrets.find("cell").then(() => Uint8Array.of(4)) : undefined,
      };
      let isCertified = false;
      const table = new Table(ada, session, revealing, memorySecrets(), () => undefined, {
        ...{ ask: async () => undefined, afterMs: Infinity, posted: () => post(scene, session, () => isCertified) },
        isCautious: true,
      });
      const closed = new AbortController();
      const following = table.follow(closed.signal);
      await until(() => table.view.awaitsCertificate);
      expect((await scene.api.session(session))?.state).to.equal("0x000000");
      isCertified = true;
      table.compare();
      await until(() => table.view.game?.cells[4] === 0);
      closed.abort();
      await following;
    }));

  it("has the pot paid when its player leaves with the last move", () =>
    withScene(rules, FUNDS, async (scene) => {
      const [ada, bob, session] = await seat(scene, fetch);
      for (const [{ account }, player, cell] of [
        [ada, 0, 0],
        [bob, 1, 4],
        [ada, 0, 1],
        [bob, 1, 8],
      ] as const) {
        await account.play(session, player, Uint8Array.of(cell));
      }
      const closed = new AbortController();
      const table: Table<TicTacToeView, number> = new Table(ada, session, ticTacToe, memorySecrets(), ({ phase }) => {
        if (phase === "over") closed.abort();
      });
      const following = table.follow(closed.signal);
      table.choose(2);
      await following;
      expect(await scene.api.session(session)).to.equal(undefined);
      expect(await ada.account.balance(0)).to.include({ amount: FUNDS + STAKE });
    }));
});
