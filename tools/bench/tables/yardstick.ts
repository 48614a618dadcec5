import { fork } from "node:child_process";
import { createHash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { join, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { WebSocket } from "ws";
import { cpuMillisOf } from "../processTree";
import { CELLS, inParallel } from "./game";
import { secp256k1 } from "./secp256k1";

const TABLES = 100;
const ROUNDS = 5;
/** The first rounds warm the server up, and are not counted. */
const COUNTED_ROUNDS = 3;
const SEATED_AT_ONCE = 24;
/** The time in which the server finishes the work of opening or closing connections. */
const QUIET_MS = 500;

/** The CPU time that a server needs, in milliseconds. */
export interface CpuCost {
  readonly game: number;
  readonly move: number;
}

interface Seat {
  readonly secret: Buffer;
  readonly socket: WebSocket;
  onPush: () => void;
}

async function sit(port: number, table: number): Promise<Seat> {
  const secret = randomBytes(32);
  const publicKey = Buffer.from(secp256k1.publicKeyCreate(secret)).toString("hex");
  const socket = new WebSocket(`ws://127.0.0.1:${port}/${table}/${publicKey}`);
  const seat: Seat = { secret, socket, onPush: () => undefined };
  socket.on("message", (data) => {
    if ("event" in (JSON.parse(String(data)) as object)) seat.onPush();
  });
  await once(socket, "open");
  return seat;
}

async function play(seats: readonly Seat[]): Promise<void> {
  for (const [count, cell] of CELLS.entries()) {
    const { secret, socket } = seats[count % 2] as Seat;
    const opponent = seats[1 - (count % 2)] as Seat;
    const body = Buffer.from([cell, count, ...secret.subarray(0, 2)]);
    const { signature, recid } = secp256k1.ecdsaSign(createHash("sha256").update(body).digest(), secret);
    const submit = Buffer.concat([Buffer.of(recid), signature, body]).toString("hex");
    await new Promise<void>((done) => {
      opponent.onPush = done;
      socket.send(JSON.stringify({ id: count, submit }));
    });
  }
}

async function leave({ socket }: Seat): Promise<void> {
  socket.close();
  await once(socket, "close");
}

async function playRound(pid: number, port: number, round: number): Promise<CpuCost> {
  const atStart = cpuMillisOf(pid);
  const tables = await inParallel(TABLES, SEATED_AT_ONCE, async (index) => {
    const table = round * TABLES + index;
    return [await sit(port, table), await sit(port, table)];
  });
  await delay(QUIET_MS);
  const beforeMoves = cpuMillisOf(pid);
  await Promise.all(tables.map(play));
  const afterMoves = cpuMillisOf(pid);
  await Promise.all(tables.flat().map(leave));
  await delay(QUIET_MS);
  return { game: (cpuMillisOf(pid) - atStart) / TABLES, move: (afterMoves - beforeMoves) / TABLES / CELLS.length };
}

/**
 * Measures the minimal server with 100 tables that play without think time.
 * @param directory An existing directory for the server's log.
 */
export async function measureYardstick(directory: string): Promise<CpuCost> {
  const server = fork(resolve(__dirname, "minimalServer.ts"), [join(directory, "yardstick.log")]);
  try {
    const [port] = (await once(server, "message")) as [number];
    const rounds: CpuCost[] = [];
    for (let round = 0; round < ROUNDS; round++) rounds.push(await playRound(server.pid as number, port, round));
    const counted = rounds.slice(-COUNTED_ROUNDS);
    const mean = (unit: keyof CpuCost): number => counted.reduce((sum, cost) => sum + cost[unit], 0) / COUNTED_ROUNDS;
    return { game: mean("game"), move: mean("move") };
  } finally {
    server.kill();
  }
}
