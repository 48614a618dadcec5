import { once } from "node:events";
import { isDeepStrictEqual } from "node:util";
import { expect } from "chai";
import { getBytes, hexlify, keccak256 } from "ethers";
import { WebSocket } from "ws";
import { SEATS_PATH } from "../../../../../protocol/api/seats";
import { MAX_MOVE_BYTES } from "../../../../../protocol/game/gameCall";
import { encodeTransaction, limitedTo } from "../../../../../protocol/layer2/transactions/transactions";
import { MAX_SEAT_BYTES, seatSubject } from "../../../../../relayer/layer2/sequencer/api/seatLane";
import { stallLog } from "../../../../support/layer2/logFaults";
import { balanceOf } from "../../../../support/layer2/sequencer";
import { VENUE, walletOf } from "../../../../support/scenes/layer2Scene";
import { withSeats, type SeatScene } from "../../../../support/scenes/seatScene";
import { until } from "../../../../support/until";

const SUBMIT = "/rollup/transactions";

async function moveOf(seats: SeatScene, who: number, move: Uint8Array, session = seats.session): Promise<string> {
  const shown = (await seats.scene.api.session(session))!;
  return hexlify(await (await seats.scene.account(who)).signMove(shown, who, move));
}

async function connect({ origin }: SeatScene, token = "") {
  const socket = new WebSocket(`${origin.replace("http", "ws")}/rollup/ws?token=${token}`);
  const received: Record<string, unknown>[] = [];
  socket.on("message", (data) => received.push(JSON.parse(String(data)) as Record<string, unknown>));
  await once(socket, "open");
  let count = 0;
  const ask = async (request: object) => {
    const id = count++;
    socket.send(JSON.stringify({ id, ...request }));
    await until(`the socket responds to request ${id}`, () => received.some((each) => each.id === id));
    return received.find((each) => each.id === id)!;
  };
  return { socket, received, ask };
}

describe("Sequencer API: a move that is executed but not yet written to the log", () => {
  for (const isStored of [true, false]) {
    it(
      `is withheld from readers, and is ${isStored ? "shown once the write succeeds" : "never shown if the sequencer's leader lease expires first"} [SEQ-1]`,
      withSeats(async (seats) => {
        const { sequencer } = seats.scene;
        const { index } = seats.session;
        const { socket, received, ask } = await connect(seats, await seats.tokenOf(1));
        const move = await moveOf(seats, 0, Uint8Array.of(4));
        const before = sequencer.state?.leaf(index);
        const isExecuted = (): boolean => !isDeepStrictEqual(sequencer.state?.leaf(index), before);
        const stall = stallLog(sequencer, isExecuted);
        try {
          const moved = seats.send(SUBMIT, undefined, { transactions: [move] });
          await until("the move is executed", isExecuted);
          const reads = Promise.all(["sessions", "leaves"].map((route) => seats.send(`/rollup/${route}/${index}`)));
          const subscribed = ask({ subscribe: { sessions: [index] } });
          await ask({ unsubscribe: { sessions: [] } });
          expect(received.filter((each) => "session" in each)).to.deep.equal([]);
          // The move and the three reads all wait for the log.
          await until("four requests wait for the log", () => sequencer["parts"].inFlight["waiting"].size === 4);
          if (isStored) stall.resume();
          else sequencer["executor"].interrupt();
          expect((await reads).map(({ status }) => status)).to.deep.equal(isStored ? [200, 200] : [503, 503]);
          expect(await subscribed).to.have.property(isStored ? "session" : "error");
          stall.resume();
          await moved;
        } finally {
          stall.resume();
          socket.close();
        }
      }),
    );
  }

  it(
    "is pushed to a subscriber only once the write succeeds [SEQ-1]",
    withSeats(async (seats) => {
      const { sequencer } = seats.scene;
      const { index } = seats.session;
      const { socket, received, ask } = await connect(seats, await seats.tokenOf(1));
      await ask({ subscribe: { sessions: [index] } });
      const move = await moveOf(seats, 0, Uint8Array.of(4));
      const before = sequencer.state?.leaf(index);
      const isExecuted = (): boolean => !isDeepStrictEqual(sequencer.state?.leaf(index), before);
      const pushed = () => received.filter(({ event }) => event !== undefined);
      const stall = stallLog(sequencer, isExecuted);
      try {
        const moved = seats.send(SUBMIT, undefined, { transactions: [move] });
        await until("the move is executed", isExecuted);
        // The notification of an earlier write arrives now, so its event is read from a state that has the move.
        sequencer["publish"]({ receipts: [], changes: [{ index, before, after: before }] });
        await ask({ unsubscribe: { sessions: [] } });
        expect(pushed()).to.deep.equal([]);
        stall.resume();
        await moved;
        await until("two updates are pushed", () => pushed().length >= 2);
      } finally {
        stall.resume();
        socket.close();
      }
    }),
  );
});

describe("Sequencer API: a move submitted with a client-chosen gas limit", () => {
  it(
    "is rejected over HTTP and WebSocket, although the same move without a gas limit is accepted [WORK-4]",
    withSeats(async (seats) => {
      const move = await moveOf(seats, 0, Uint8Array.of(4));
      const bytes = limitedTo(16, getBytes(move));
      const transactions = [hexlify(bytes)];
      const inJson = await seats.send(SUBMIT, undefined, { transactions });
      expect(await inJson.json()).to.nested.include({ "results[0].error": "MALFORMED" });

      const headers = { "content-type": "application/octet-stream" };
      const inBinary = await fetch(seats.origin + SUBMIT, { method: "POST", headers, body: Buffer.from(bytes) });
      expect(await inBinary.json()).to.include({ error: "BAD_REQUEST" });

      const { socket, ask } = await connect(seats);
      const overSocket = await ask({ submit: transactions }).finally(() => socket.close());
      expect(overSocket).to.nested.include({ "results[0].error": "MALFORMED" });

      const asSeat = await seats.send(SUBMIT, await seats.tokenOf(0), { transactions });
      expect(await asSeat.json()).to.include({ error: "WRONG_SEAT" });

      const unlimited = await seats.send(SUBMIT, undefined, { transactions: [move] });
      expect(await unlimited.json()).to.nested.include({ "results[0].hash": keccak256(move) });
    }),
  );
});

describe("Sequencer API: seat tokens (priority access for players at a table)", () => {
  it(
    "issues a token only for an unexpired request that a seated player signed for this table and rollup [SEAT-1]",
    withSeats(async (seats) => {
      const second = Math.floor(Date.now() / 1_000);
      const responses = [
        await seats.requestToken(0),
        await seats.requestToken(2),
        await seats.requestToken(0, { opening: seats.session.opening + 1n }),
        await seats.requestToken(0, { index: balanceOf(0) }),
        await seats.requestToken(0, {}, { ...VENUE, chainId: 1n }),
        await seats.requestToken(0, { until: second - 1 }),
        await seats.requestToken(0, { until: second + 3_600 }),
      ];
      expect(responses.map(({ status }) => status)).to.deep.equal([200, 403, 403, 403, 403, 400, 400]);
      const token = await seats.tokenOf(0);
      const renewed = (await (await seats.send(SEATS_PATH, token, {})).json()) as { token: string };
      expect(seats.tokens.subjectOf(renewed.token)).to.equal(seats.tokens.subjectOf(token));
      expect(seatSubject(2 ** 32 - 1, 2n ** 256n - 1n, new Uint8Array(20)).length).to.be.at.most(64);
    }),
  );

  it(
    "authorizes a token only for its own table and its own player's moves, and rejects other requests with 403 or WRONG_SEAT [SEAT-1]",
    withSeats(async (seats) => {
      const token = await seats.tokenOf(0);
      const other = await seats.open();
      await seats.join(1, other);
      const own = await moveOf(seats, 0, Uint8Array.of(4));
      const foreign = [
        await moveOf(seats, 0, Uint8Array.of(4), other),
        await moveOf(seats, 1, Uint8Array.of(4)),
        hexlify(encodeTransaction({ kind: "SessionSettle", session: other.index })),
        hexlify(encodeTransaction({ kind: "SessionTimeout", session: seats.session.index })),
      ];
      const paths = [
        "/rollup",
        "/rollup/ping",
        "/rollup/entries",
        `/rollup/sessions/${other.index}`,
        "/rollup/leaves/1",
      ];
      for (const path of paths) expect((await seats.send(path, token)).status, path).to.equal(403);
      expect((await seats.send(`/rollup/sessions/${seats.session.index}?token=${token}`)).status).to.equal(200);
      const { ask } = await connect(seats, token);
      for (const submit of [...foreign.map((each) => [each]), [own, own]]) {
        expect(await ask({ submit })).to.include({ error: "WRONG_SEAT" });
      }
      for (const subscribe of [{ sessions: [other.index] }, { batches: true }, { owners: [walletOf(0).address] }]) {
        expect(await ask({ subscribe })).to.include({ error: "WRONG_SEAT" });
      }
      const accepted = await seats.send(SUBMIT, token, { transactions: [own] });
      expect(await accepted.json()).to.have.nested.property("results[0].status");
      expect((await seats.send(SUBMIT, token, { transactions: [foreign[0]] })).status).to.equal(403);
    }),
  );

  it(
    "rejects a token for an ended table whose ID a new table has reused, and a token whose player has left the table [SEAT-1]",
    withSeats(async (seats) => {
      const { index, opening } = seats.session;
      const earlier = seats.tokens.issue(seatSubject(index, opening + 1n, getBytes(walletOf(0).address)), 60);
      expect(await (await connect(seats, earlier)).ask({ subscribe: { sessions: [index] } })).to.have.property("error");
      expect((await seats.send(`/rollup/leaves/${index}`, earlier)).status).to.equal(403);

      const waiting = await seats.open(3);
      await seats.join(1, waiting);
      const left = await seats.tokenOf(1, waiting);
      const { ask, received } = await connect(seats, left);
      await ask({ subscribe: { sessions: [waiting.index] } });
      await (await seats.scene.account(1)).leaveSession(waiting, balanceOf(1));
      await seats.join(2, waiting);
      expect(seats.tokens.subjectOf(await seats.tokenOf(2, waiting))).not.to.equal(seats.tokens.subjectOf(left));
      expect((await seats.send(SEATS_PATH, left, {})).status).to.equal(403);
      expect(received.slice(1)).to.deep.equal([{ event: "session", index: waiting.index, session: null }]);
    }),
  );

  it(
    "closes a WebSocket whose token matches no seat or has expired [SEAT-2]",
    withSeats(async (seats) => {
      const { index, opening } = seats.session;
      const past = seats.tokens.issue(seatSubject(index, opening + 1n, getBytes(walletOf(0).address)), 60);
      const expiring = seats.tokens.issue(seatSubject(index, opening, getBytes(walletOf(0).address)), 60);
      const seatless = await connect(seats, past);
      const expired = await connect(seats, expiring);
      for (const { socket } of [seatless, expired]) {
        socket.send(JSON.stringify({ id: 0, subscribe: { sessions: [index] } }));
        await once(socket, "close");
        seats.tokensAheadMs = 60_000;
      }
      expect([seatless.received[0]?.error, expired.received]).to.deep.equal(["WRONG_SEAT", []]);
    }),
  );

  it(
    "allows the health probe's token to call only /rollup/ping",
    withSeats(async (seats) => {
      const probe = seats.tokens.issue("seat:probe", 60);
      for (const path of ["/rollup", `/rollup/sessions/${seats.session.index}`, "/rollup/sessions/NaN"]) {
        expect((await seats.send(path, probe)).status, path).to.equal(403);
      }
      expect((await seats.send(SEATS_PATH, probe, {})).status).to.equal(403);
      expect(await (await connect(seats, probe)).ask({ subscribe: {} })).to.include({ error: "WRONG_SEAT" });
      await seats.send("/rollup/ping", probe);
      expect(seats.forwarded).to.equal(1);
    }),
  );

  it(
    "accepts a player's move while the opponent and other clients at the same IP address exhaust their rate limits [SEAT-2]",
    withSeats(async (seats) => {
      const victim = await seats.tokenOf(0);
      const opponent = await seats.tokenOf(1);
      const path = `/rollup/sessions/${seats.session.index}`;
      let release = (): void => undefined;
      seats.forwarded = 0;
      seats.caughtUp = new Promise((resolve) => {
        release = resolve;
      });
      const flood = Array.from({ length: 40 }, () => seats.send(path));
      await Promise.all(Array.from({ length: 64 }, () => connect(seats)));
      await Promise.all(Array.from({ length: 4 }, () => connect(seats, opponent)));
      for (const token of ["", opponent]) {
        expect((await once((await connect(seats, token)).socket, "close"))[0]).to.equal(1_013);
      }
      expect(seats.forwarded).to.be.at.most(16);
      // Each check sends many requests, because the limit refills between two checks.
      await until("the opponent is rate-limited", async () => {
        for (let sent = 0; sent < 1_000; sent++) if ((await seats.send(path, opponent)).status === 429) return true;
        return false;
      });

      const { ask } = await connect(seats, victim);
      expect(await ask({ subscribe: { sessions: [seats.session.index] } })).to.have.nested.property("session.phase");
      const moved = await seats.send(SUBMIT, victim, { transactions: [await moveOf(seats, 0, Uint8Array.of(4))] });
      expect(await moved.json()).to.have.nested.property("results[0].status");
      release();
      expect((await Promise.all(flood)).every(({ ok }) => ok)).to.equal(true);
    }),
  );

  it(
    "accepts the largest possible move, and responds with 413 to a body above the size limit",
    withSeats(async (seats) => {
      const token = await seats.tokenOf(0);
      const largest = { transactions: [await moveOf(seats, 0, new Uint8Array(MAX_MOVE_BYTES))] };
      expect(JSON.stringify(largest).length).to.be.below(MAX_SEAT_BYTES / 2);
      expect((await seats.send(SUBMIT, token, largest)).status).to.equal(200);
      expect((await seats.send(SUBMIT, token, { transactions: ["0".repeat(MAX_SEAT_BYTES)] })).status).to.equal(413);
    }),
  );

  it(
    "responds to CORS preflight requests in the main thread, and lets browsers cache them",
    withSeats(async (seats) => {
      const { status, headers } = await fetch(`${seats.origin}/rollup/games`, { method: "OPTIONS" });
      expect([status, seats.forwarded, headers.get("access-control-max-age")]).to.deep.equal([204, 0, "7200"]);
      expect(headers.get("access-control-allow-headers")).to.contain("authorization");
      const rejected = await seats.send("/rollup", await seats.tokenOf(0));
      expect(rejected.headers.get("access-control-allow-origin")).to.equal("*");
    }),
  );
});
