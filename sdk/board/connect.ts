import type {
  AnswerMessage,
  BoardError,
  BoardRequest,
  HostMessage,
  TableMessage,
} from "../../protocol/game/tableProtocol";
import { bytesToHex, hexToBytes } from "../../protocol/hex";

const RETRY_MS = 250;
const ATTEMPTS = 8;

/** A table as a board sees it: a `TableMessage` with bytes, and the two requests. */
export interface BoardTable extends Omit<TableMessage, "type" | "state" | "note"> {
  readonly state: Uint8Array;
  readonly note: Uint8Array | null;
  /** Makes a move, unless the seat has made one since this table. Resolves to undefined once the host has taken it, or else to the reason. */
  play(
    move: Uint8Array,
    options?: { readonly note?: Uint8Array | undefined; readonly reveals?: boolean },
  ): Promise<BoardError | undefined>;
  /** Returns the Keccak-256 of at most 2 kB. */
  hash(data: Uint8Array): Promise<Uint8Array>;
}

/** The part of a `MessagePort` that is used here. */
export interface Port {
  onmessage: ((event: never) => void) | null;
  postMessage(message: unknown): void;
}

/** Calls `show` with each table that the site sends to this board. Call it while the board's script first runs. */
export function connect(show: (table: BoardTable) => void): void {
  type Offer = { readonly source: unknown; readonly ports: readonly Port[] };
  const frame = globalThis as unknown as {
    readonly parent: unknown;
    addEventListener(type: "message", listener: (event: Offer) => void): void;
  };
  frame.addEventListener("message", ({ source, ports: [port] }) => {
    if (source !== frame.parent || port === undefined) return;
    const receive = boardClient((request) => port.postMessage(request), show);
    port.onmessage = ({ data }: { readonly data: HostMessage }) => receive(data);
  });
}

/** Speaks the table protocol as a board, over any transport. Returns the function that takes the host's messages. */
export function boardClient(
  send: (request: BoardRequest) => void,
  show: (table: BoardTable) => void,
): (message: HostMessage) => void {
  const waiting = new Map<number, (answer: AnswerMessage) => void>();
  let id = 0;
  const ask = async (request: object, attempt = 1): Promise<AnswerMessage> => {
    const answer = await new Promise<AnswerMessage>((resolve) => {
      waiting.set(++id, resolve);
      send({ ...request, id } as BoardRequest);
    });
    if (answer.error !== "RATE_LIMITED" || attempt === ATTEMPTS) return answer;
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    return ask(request, attempt + 1);
  };
  const playAt =
    ({ nonce }: TableMessage): BoardTable["play"] =>
    async (move, { note, reveals = false } = {}) =>
      (await ask({ type: "play", move: bytesToHex(move), nonce, reveals, ...(note && { note: bytesToHex(note) }) }))
        .error;
  const hash: BoardTable["hash"] = async (data) => {
    const answer = await ask({ type: "hash", data: bytesToHex(data) });
    if (answer.hash === undefined) throw new RangeError(`the host gives no hash: ${answer.error}`);
    return hexToBytes(answer.hash);
  };
  return (message) => {
    if (message.type === "table") {
      const note = message.note === null ? null : hexToBytes(message.note);
      return show({ ...message, state: hexToBytes(message.state), note, play: playAt(message), hash });
    }
    waiting.get(message.id)?.(message);
    waiting.delete(message.id);
  };
}
