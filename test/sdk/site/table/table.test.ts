import { expect } from "chai";
import { ZeroAddress, getBytes, hexlify, keccak256 } from "ethers";
import { SAMPLE_RULES } from "../../../../protocol/game/sampleRules";
import { ticTacToe } from "../../../../sdk/games/ticTacToe";
import { L2Account } from "../../../../sdk/layer2/l2Account";
import { walletSigner } from "../../../../sdk/layer2/l2Signer";
import { SequencerApi } from "../../../../sdk/layer2/sequencerApi";
import type { SessionId } from "../../../../sdk/layer2/terms";
import { rulesOfCode } from "../../../../sdk/rules/ruleBook";
import type { Rules } from "../../../../sdk/rules/rules";
import { memoryKeyStore } from "../../../../sdk/site/playerAccount";
import { progressOf, type PostedTable } from "../../../../sdk/site/postedApi";
import { Table } from "../../../../sdk/site/table/table";
import type { Forcing, TableOptions } from "../../../../sdk/site/table/tableOptions";
import type { Fetch } from "../../../../sdk/transport/fetch";
import { ticTacToeRules } from "../../../support/games/ticTacToeRules";
import { accountOf, balanceOf, now } from "../../../support/layer2/sequencer";
import { VENUE, walletOf, withScene, type Scene } from "../../../support/scenes/layer2Scene";
import { until } from "../../../support/until";

const FUNDS = 1_000n;
const WAGER = 100n;

/** A running game of Ada, whose requests go through `fetcher`, and Bob. */
class Game {
  fetcher: Fetch = fetch;
  /** Moves that the sponsor was asked to force. */
  readonly handed: string[] = [];
  /** Seconds that the chain's clock is ahead. */
  late = 0;
  session!: SessionId;
  /** Resolves when the page that was opened last stops following the table. */
  ended: Promise<void> | undefined;
  private readonly store = memoryKeyStore();
  private readonly followed: (() => Promise<void>)[] = [];

  constructor(readonly scene: Scene) {}

  async begin(): Promise<void> {
    const terms = { players: 2, moveSeconds: 7_200, lifeSeconds: 720_000, setup: new Uint8Array(), stake: WAGER };
    const ada = await this.scene.account(0);
    const bob = await this.scene.account(1);
    const { session } = await ada.openSession(balanceOf(0), { ...terms, game: this.scene.game, startBy: now() + 600n });
    await bob.joinSession(session, balanceOf(1), now() + 600n);
    this.session = session;
  }

  /** Opens Ada's page, and waits until it shows the game. */
  async open(forcing: Partial<Forcing> = {}, more: Partial<TableOptions> = {}): Promise<Table> {
    const api = new SequencerApi(this.scene.baseUrl, (url, init) => this.fetcher(url, init));
    const signer = await walletSigner(walletOf(0), VENUE);
    const table = new Table({
      api,
      session: this.session,
      store: this.store,
      rules: await rulesOfCode(SAMPLE_RULES.TicTacToe),
      player: { account: new L2Account(api, accountOf(0), signer), key: signer.address.toLowerCase() },
      forcing: {
        ask: async (signed) => void this.handed.push(signed),
        afterMs: Infinity,
        now: () => Number(now()) + this.late,
        ...forcing,
      },
      onView: () => undefined,
      ...more,
    });
    const closed = new AbortController();
    const following = table.follow(closed.signal);
    this.ended = following;
    this.followed.push(async () => {
      closed.abort();
      await following;
    });
    await until("the table has a position", () => table.view.position !== undefined);
    return table;
  }

  async close(): Promise<void> {
    for (const end of this.followed.splice(0)) await end();
  }

  /** Marks cells without a page, in turns from this player on. */
  async mark(first: number, ...cells: readonly number[]): Promise<void> {
    for (const [at, cell] of cells.entries()) {
      await (await this.scene.account((first + at) % 2)).play(this.session, (first + at) % 2, Uint8Array.of(cell));
    }
  }

  /** Takes the sequencer's present table for the posted one. */
  async post(isCertified = () => false): Promise<PostedTable> {
    const whole = (await this.scene.api.session(this.session))!;
    return {
      ...whole,
      progress: progressOf(whole.players),
      nonces: whole.players.map(({ nonce }) => nonce),
      isCertified: async () => isCertified(),
      whole: async () => whole,
    };
  }

  /** Returns the session in the sequencer's JSON. */
  async json(): Promise<object> {
    return (await fetch(`${this.scene.baseUrl}/rollup/sessions/${this.session.index}`)).json() as Promise<object>;
  }
}

/** Returns the mark in a cell of the session that a table goes by, without a move on its way. */
const markAt = ({ view }: Table, cell: number) => ticTacToe.read(getBytes(view.session?.state ?? "0x")).cells[cell];

const rejecting =
  (error: string): Fetch =>
  async (url, init) => {
    if (init.method !== "POST") return fetch(url, init);
    const { transactions } = JSON.parse(init.body ?? "") as { transactions: string[] };
    return Response.json({ results: transactions.map((each) => ({ hash: keccak256(each), error, message: "" })) });
  };
const unavailable: Fetch = () => Promise.reject(new TypeError("no answer"));

const withGame = (test: (game: Game) => Promise<void>) => () =>
  withScene(ticTacToeRules, FUNDS, async (scene) => {
    const game = new Game(scene);
    await game.begin();
    await test(game).finally(() => game.close());
  });

/** Tic-tac-toe that ignores everything after a move's first byte, so that only the table limits a move's size. */
async function lenientRules(): Promise<Rules> {
  const strict = await rulesOfCode(SAMPLE_RULES.TicTacToe);
  const play = strict.play.bind(strict);
  strict.play = (state, player, move) => play(state, player, move.subarray(0, 1));
  return strict;
}

const zeros = (bytes: number): string => hexlify(new Uint8Array(bytes));

describe("Table: a player's client for a rollup game", () => {
  it(
    "plays a move of 255 bytes, and rejects a longer or malformed move as MALFORMED without storing it",
    withGame(async (game) => {
      const store = memoryKeyStore();
      const table = await game.open({}, { rules: await lenientRules(), store });
      for (const move of [zeros(256), zeros(1_000), "0x0", "00"]) {
        expect(await table.play({ move })).to.equal("MALFORMED");
      }
      expect(await store.get(`table:${game.session.opening}:${accountOf(0)}`)).to.equal(undefined);
      expect(await table.play({ move: zeros(255) })).to.equal(undefined);
      await until("cell 0 is marked", () => markAt(table, 0) === 0);
    }),
  );

  it(
    "rejects an illegal move, a second concurrent move and a move that cannot be saved locally [WEBAPP-4]",
    withGame(async (game) => {
      const full = await game.open(
        {},
        { store: { ...memoryKeyStore(), put: () => Promise.reject(new Error("full")) } },
      );
      expect([await full.play({ move: "0x09" }), await full.play({ move: "0x04" })]).to.deep.equal([
        "ILLEGAL",
        "NOT_STORED",
      ]);
      const table = await game.open();
      expect(await Promise.all(["0x00", "0x01"].map((move) => table.play({ move })))).to.deep.equal([
        undefined,
        "BUSY",
      ]);
      await until("cell 0 is marked", () => markAt(table, 0) === 0);
      expect(table.view.session?.state).to.equal("0x000001");
    }),
  );

  it(
    "returns BUSY for a move that was chosen in an outdated position, in which the player has already moved",
    withGame(async (game) => {
      const table = await game.open();
      const nonce = table.view.position?.nonce as number;
      await table.play({ move: "0x00", nonce });
      await until("cell 0 is marked", () => markAt(table, 0) === 0);
      await game.mark(1, 1);
      table.poll();
      await until("the opponent's mark is in cell 1", () => markAt(table, 1) === 1);
      expect(await table.play({ move: "0x02", nonce })).to.equal("BUSY");
      expect(await table.play({ move: "0x02", nonce: table.view.position?.nonce as number })).to.equal(undefined);
    }),
  );

  it(
    "shows a move optimistically, and does not send it again if the sequencer's response is lost [WEBAPP-3]",
    withGame(async (game) => {
      const table = await game.open();
      let posts = 0;
      game.fetcher = async (url, init) => {
        const response = await fetch(url, init);
        return init.method === "POST" && ++posts === 1 ? unavailable(url, init) : response;
      };
      await table.play({ move: "0x04" });
      expect(table.view.position).to.include({ state: "0x000010", canPlay: false });
      await until("the move is no longer being sent", () => !table.view.isSending);
      expect([posts, markAt(table, 4)]).to.deep.equal([1, 0]);
    }),
  );

  it(
    "resends an unsent move after a page reload, and restores the private note saved with it [WEBAPP-3]",
    withGame(async (game) => {
      const first = await game.open();
      game.fetcher = unavailable;
      await first.play({ move: "0x04", note: "0x5ec7" });
      await game.close();
      game.fetcher = fetch;
      const second = await game.open();
      await until("the second table shows the mark in cell 4", () => markAt(second, 4) === 0);
      await game.mark(1, 0);
      await until("the second table shows the opponent's mark", () => markAt(second, 0) === 1);
      await second.play({ move: "0x08" });
      expect(second.view.position?.note).to.equal("0x5ec7");
    }),
  );

  it(
    "applies a pushed game state without a request, and ignores an older one that arrives later",
    withGame(async (game) => {
      const table = await game.open();
      table.isTold = true;
      await game.mark(0, 4);
      const older = await game.json();
      await game.mark(1, 0);
      const newer = await game.json();
      game.fetcher = unavailable;
      table.poll(newer);
      await until("the opponent's mark is in cell 0", () => markAt(table, 0) === 1);
      table.poll(older);
      await until(
        "the table reports that the sequencer is unavailable",
        () => table.view.unavailableSince !== undefined,
      );
      expect(markAt(table, 0)).to.equal(1);
    }),
  );

  it(
    "reports RATE_LIMITED as the reason for a delayed move, and resends it",
    withGame(async (game) => {
      const table = await game.open();
      game.fetcher = rejecting("RATE_LIMITED");
      await table.play({ move: "0x04" });
      await until("the table reports a delay", () => table.view.delay !== undefined);
      expect(table.view).to.include({ delay: "RATE_LIMITED", isSending: true, rejection: undefined });
      game.fetcher = fetch;
      await until(
        "cell 4 is marked and the delay is over",
        () => markAt(table, 4) === 0 && table.view.delay === undefined,
      );
    }),
  );

  it(
    "asks the sponsor service to force one valid signed move through L1 while the sequencer is unavailable",
    withGame(async (game) => {
      const table = await game.open({ afterMs: 0 });
      game.fetcher = unavailable;
      await table.play({ move: "0x04" });
      await until("two moves are forced", () => game.handed.length === 2);
      expect([new Set(game.handed).size, table.view.forcing]).to.deep.equal([1, "accepted"]);
      await game.scene.api.submit([getBytes(game.handed[0] ?? "")]);
      game.fetcher = fetch;
      table.poll();
      await until("cell 4 is marked", () => markAt(table, 4) === 0);
      expect(table.view).to.include({ forcing: undefined, isSending: false });
    }),
  );

  for (const lie of ["an old state", "a forged state", "404 for the table"]) {
    it(
      `follows the game state posted on L1 and forces its move through L1 if the sequencer returns ${lie}`,
      withGame(async (game) => {
        await game.mark(0, 4);
        const old = await game.json();
        await game.mark(1, 0);
        const told = lie === "a forged state" ? { ...(await game.json()), state: "0x000410" } : old;
        game.fetcher = async (url, init) =>
          url.includes("/sessions/")
            ? Response.json(told, { status: lie === "404 for the table" ? 404 : 200 })
            : fetch(url, init);
        const table = await game.open({ posted: () => game.post(), witness: () => game.post() });
        await until("the table shows layer 1's differing position", () => table.view.differs && markAt(table, 0) === 1);
        await table.play({ move: "0x08" });
        await until("the move is forced", () => game.handed.length > 0);
        await game.scene.api.submit([getBytes(game.handed[0] ?? "")]);
        game.fetcher = fetch;
        table.compare();
        await until("cell 8 is marked and the positions agree", () => !table.view.differs && markAt(table, 8) === 0);
      }),
    );
  }

  it(
    "asks an indexer that has failed again before it believes a sequencer that omits the table",
    withGame(async (game) => {
      const first = await game.post();
      let isOmitted = false;
      const posted = async () => (isOmitted ? first : Promise.reject(new Error("unavailable")));
      const phases: string[] = [];
      const table = await game.open({ posted }, { onView: ({ phase }) => void phases.push(phase) });
      game.fetcher = async (url, init) => {
        if (!url.includes("/sessions/")) return fetch(url, init);
        isOmitted = true;
        return Response.json({}, { status: 404 });
      };
      table.poll();
      await until("the table differs or is gone", () => table.view.differs || table.view.phase === "gone");
      expect(phases).not.to.include("gone");
    }),
  );

  for (const [lie, change] of Object.entries({
    "a fake move": { progress: 99n },
    "a state that the rules cannot read": { state: "0x" },
    "a move that is never posted": {},
  })) {
    it(
      `keeps playing through the sequencer, without forcing a move, if only the indexer reports ${lie}`,
      withGame(async (game) => {
        const told = { ...(await game.post()), ...change };
        await game.mark(0, 4, 0);
        const table = await game.open({ posted: async () => told, witness: () => game.post() });
        game.fetcher = (url, init) => {
          if (init.method === "POST") game.late = 700;
          return fetch(url, init);
        };
        await table.play({ move: "0x08" });
        await until("cell 8 is marked or the positions differ", () => markAt(table, 8) === 0 || table.view.differs);
        expect([table.view.differs, game.handed]).to.deep.equal([false, []]);
      }),
    );
  }

  it(
    "reveals a secret just before the move deadline even if the indexer hides that deadline and the validators' approval of the state",
    withGame(async (game) => {
      const posted = async () => ({ ...(await game.post()), deadline: 2n ** 40n });
      const table = await game.open({ certifiedAbove: WAGER - 1n, posted, witness: () => game.post() });
      await table.play({ move: "0x04", reveals: true });
      await until("the move awaits a certificate", () => table.view.awaitsCertificate);
      game.late = Number(table.view.session!.deadline - now()) - 300;
      await until("cell 4 is marked", () => markAt(table, 4) === 0);
    }),
  );

  it(
    "forces a move through L1 if the sequencer rejects it, or accepts it but never posts it",
    withGame(async (game) => {
      const first = await game.post();
      const table = await game.open({
        afterMs: 0,
        posted: async () => first,
        witness: () => Promise.reject(new Error("silent")),
      });
      game.fetcher = rejecting("RULES_REJECTED");
      await table.play({ move: "0x04" });
      await until("the move is forced", () => game.handed.length > 0);
      await game.scene.api.submit(
        game.handed
          .splice(0)
          .slice(0, 1)
          .map((signed) => getBytes(signed)),
      );
      await until(
        "cell 4 is marked without a rejection",
        () => markAt(table, 4) === 0 && table.view.rejection === undefined,
      );
      game.handed.length = 0;
      game.late = 700;
      await until(
        "the move that layer 1 lacks is forced",
        () => table.view.differs && markAt(table, 4) === undefined && game.handed.length > 0,
      );
    }),
  );

  it(
    "returns to the unfinished game on L1 if the sequencer reports an ending that it never posts",
    withGame(async (game) => {
      const first = await game.post();
      const { index, opening } = game.session;
      const ending = { index, kind: "FinishedSession", opening: `${opening}`, game: 1, seats: [], state: "0x040000" };
      game.fetcher = async (url, init) =>
        url.includes("/sessions/")
          ? Response.json({}, { status: 404 })
          : url.endsWith(`/leaves/${index}`)
            ? Response.json(ending)
            : fetch(url, init);
      const paid: boolean[] = [];
      const table = await game.open({ posted: async () => first }, { onView: ({ isPaid }) => void paid.push(isPaid) });
      await until("the table shows the payout", () => table.view.isPaid);
      // A page would end its wish for a rematch, if the payment came and went.
      paid.length = 0;
      await until("the view is updated", () => paid.length > 0);
      expect(paid).not.to.include(false);
      game.late = 700;
      await until(
        "the table returns to layer 1's unfinished game",
        () => table.view.differs && table.view.phase === "playing",
      );
      await table.play({ move: "0x04" });
      await until("the move is forced", () => game.handed.length > 0);
    }),
  );

  for (const [kind, moveSeconds] of Object.entries({ fast: 60, protected: 7_200 })) {
    it(
      `keeps the result of a ${kind} table (${moveSeconds} s per move) provisional until it is posted on L1, and resends moves that the sequencer lost [WEBAPP-14]`,
      withGame(async (game) => {
        await game.mark(0, 0, 4, 1, 8);
        const posted: string[] = [];
        const result = async () => posted[0] ?? Promise.reject(new Error("not posted"));
        const table = await game.open({ result }, { agreed: { stake: `${WAGER}`, moveSeconds } });
        // The sequencer acknowledges the winning move and reports the payout, but has lost both after a restart.
        let isAcknowledged = false;
        const { index, opening } = game.session;
        const ending = { index, kind: "FinishedSession", opening: `${opening}`, game: 1, seats: [], state: "0x022007" };
        game.fetcher = async (url, init) => {
          if (init.method === "POST") {
            isAcknowledged = true;
            return unavailable(url, init);
          }
          if (!isAcknowledged) return fetch(url, init);
          return url.includes("/sessions/") ? Response.json({}, { status: 404 }) : Response.json(ending);
        };
        await table.play({ move: "0x02" });
        await until("the table shows the payout", () => table.view.isPaid);
        expect(table.view).to.include({ phase: "over", isProvisional: true });
        game.fetcher = fetch;
        await until("the session is finished", async () => {
          table.poll();
          return (await game.scene.api.finished(game.session)) !== undefined;
        });
        await until("the table shows the payout", () => table.view.isPaid);
        expect(table.view.isProvisional).to.equal(true);
        posted.push(ending.state);
        table.compare();
        await until("the result is no longer provisional", () => !table.view.isProvisional);
        expect(table.view).to.include({ phase: "over", isPaid: true });
        await game.ended;
      }),
    );
  }

  it(
    "retracts a provisional result if the sequencer has lost the whole table [WEBAPP-14]",
    withGame(async (game) => {
      await game.mark(0, 0, 4, 1, 8);
      const table = await game.open({ result: () => Promise.reject(new Error("not posted")) });
      await table.play({ move: "0x02" });
      await until("the table shows the payout", () => table.view.isPaid);
      game.fetcher = async () => Response.json({}, { status: 404 });
      table.poll();
      await game.ended;
      expect(table.view).to.include({ phase: "gone", isPaid: false });
    }),
  );

  it(
    "keeps a posted result if the sequencer forgets the table while that result is being looked up [WEBAPP-14]",
    withGame(async (game) => {
      await game.mark(0, 0, 4, 1, 8);
      const lookup = Promise.withResolvers<string>();
      const table = await game.open({ result: () => lookup.promise });
      await table.play({ move: "0x02" });
      await until("the table shows the payout", () => table.view.isPaid);
      let requests = 0;
      game.fetcher = async () => {
        requests += 1;
        return Response.json({}, { status: 404 });
      };
      table.poll();
      await until("the sequencer has denied the session and its result", () => requests >= 2);
      lookup.resolve(table.view.position?.state ?? "");
      await game.ended;
      expect(table.view).to.include({ phase: "over", isPaid: true, isProvisional: false });
    }),
  );

  it(
    "reports L1_UNAVAILABLE as the reason for a delayed move, and resends it",
    withGame(async (game) => {
      const table = await game.open();
      game.fetcher = rejecting("L1_UNAVAILABLE");
      await table.play({ move: "0x04" });
      await until("the table reports L1_UNAVAILABLE", () => table.view.delay === "L1_UNAVAILABLE");
      game.fetcher = fetch;
      await until("cell 4 is marked", () => markAt(table, 4) === 0);
    }),
  );

  it(
    "delays revealing a secret until validators certify the game state if the wager is above the site's threshold",
    withGame(async (game) => {
      let isCertified = false;
      const table = await game.open({ certifiedAbove: WAGER - 1n, posted: () => game.post(() => isCertified) });
      await table.play({ move: "0x04", reveals: true });
      await until("the move awaits a certificate", () => table.view.awaitsCertificate);
      expect((await game.scene.api.session(game.session))?.state).to.equal("0x000000");
      isCertified = true;
      table.compare();
      await until("cell 4 is marked", () => markAt(table, 4) === 0);
    }),
  );

  it(
    "keeps a secret until validators certify the game state, even if an outdated indexer response showed the deadline as near",
    withGame(async (game) => {
      const current = await game.post();
      let posted = async (): Promise<PostedTable> => ({ ...current, deadline: now() });
      const table = await game.open({ certifiedAbove: WAGER - 1n, posted: () => posted() });
      const respond = await new Promise<(table: PostedTable) => void>((onRead) => {
        posted = () => new Promise(onRead);
        table.compare();
      });
      posted = async () => current;
      await table.play({ move: "0x04", reveals: true });
      setTimeout(respond, 200, current);
      await until(
        "the move awaits a certificate or is played",
        () => table.view.awaitsCertificate || markAt(table, 4) === 0,
      );
      expect([table.view.awaitsCertificate, (await game.post()).state]).to.deep.equal([true, "0x000000"]);
    }),
  );

  it(
    "trusts L1 over a sequencer that misreports the wager or the owner of the player's seat",
    withGame(async (game) => {
      const told = (await game.json()) as { players: object[] };
      let lie: object = { stake: "0" };
      game.fetcher = async (url, init) =>
        url.includes("/sessions/") ? Response.json({ ...told, ...lie }) : fetch(url, init);
      const table = await game.open({ certifiedAbove: WAGER - 1n, posted: () => game.post() });
      await table.play({ move: "0x04", reveals: true });
      await until("the move awaits a certificate", () => table.view.awaitsCertificate);
      lie = { players: told.players.map((seat) => ({ ...seat, owner: ZeroAddress, slot: 0 })) };
      await until("the table reports that the seat is held elsewhere", () => table.view.isElsewhere);
      game.late = 700;
      await until("the table shows layer 1's seats", () => table.view.differs && !table.view.isElsewhere);
    }),
  );

  it(
    "queues a player's resignation, but not a spectator's",
    withGame(async (game) => {
      const table = await game.open();
      const spectator = await game.open({}, { player: undefined });
      expect([await spectator.resign(), await table.resign()]).to.deep.equal(["ILLEGAL", undefined]);
      const shown = ticTacToe.read(getBytes(table.view.position?.state ?? "0x"));
      expect([table.view.isSending, ticTacToe.result(shown)]).to.deep.equal([true, [0, 10_000]]);
    }),
  );

  it(
    "reports a resignation as queued while the sequencer rejects it, also after a reload, and as done once it is executed",
    withGame(async (game) => {
      game.fetcher = rejecting("BUSY");
      const first = await game.open();
      expect(first.view.resignation).to.equal(undefined);
      await first.resign();
      await game.close();
      const table = await game.open();
      expect(table.view).to.include({ resignation: "queued", isSending: true });
      game.fetcher = fetch;
      await until("the resignation is executed", () => table.view.resignation === "done");
    }),
  );

  it(
    "rejects a resignation, which is sent as an empty move, if an incoming state would make the rules treat that move as a pass",
    withGame(async (game) => {
      const rules = await rulesOfCode(SAMPLE_RULES.TicTacToe);
      const table = await game.open({}, { rules });
      expect(table.view.canResign).to.equal(true);
      const result = await new Promise((resolve) => {
        const pass: Rules["play"] = async (state) => state;
        rules.play = (...args) => {
          rules.play = pass;
          resolve(table.resign());
          return pass(...args);
        };
        table.poll();
      });
      expect([result, table.view.isSending]).to.deep.equal(["ILLEGAL", false]);
    }),
  );

  it(
    "settles the pot after the winning move, and does not let a spectator move",
    withGame(async (game) => {
      await game.mark(0, 0, 4, 1, 8);
      const table = await game.open();
      const spectator = await game.open({}, { player: undefined });
      expect([table.view.canResign, await spectator.play({ move: "0x02" })]).to.deep.equal([true, "BUSY"]);
      await table.play({ move: "0x02" });
      await until("the player and the spectator see the payout", () => table.view.isPaid && spectator.view.isPaid);
      expect(spectator.view.position).to.deep.include({ seat: null, shares: [10_000, 0] });
      expect(await (await game.scene.account(0)).balance(0)).to.include({ amount: FUNDS + WAGER });
    }),
  );
});
