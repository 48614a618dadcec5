import type {
  ResponseMessage,
  BoardError,
  BoardRequest,
  GameSummary,
  HostMessage,
  TableMessage,
} from "../../protocol/game/tableProtocol";
import { bytesToHex, hexToBytes } from "../../protocol/hex";
import { sleep } from "../sleep";

const RETRY_MS = 250;
const ATTEMPTS = 8;

/**
 * A table update as a board receives it. It has the fields of `TableMessage`, with bytes instead of hex strings, and
 * methods that send requests to the host.
 */
export interface BoardTable extends Omit<TableMessage, "type" | "state" | "note"> {
  /** The game state, in the game's own encoding. */
  readonly state: Uint8Array;
  /** The private data stored with this seat's most recent move that had a note, or `null` if there is none. */
  readonly note: Uint8Array | null;
  /**
   * Asks the host to make a move. The host rejects it with `BUSY` if the seat has moved since this update. A
   * rate-limited request is tried up to eight times.
   *
   * @param move The move in the game's own encoding, at most 255 bytes.
   * @param options `note` is up to 1,024 bytes of private data that a later move needs, such as a commitment's secret.
   *   Set `reveals` if the move reveals a secret.
   * @returns `undefined` once the host has accepted the move, or else the reason for the rejection.
   */
  play(
    move: Uint8Array,
    options?: { readonly note?: Uint8Array | undefined; readonly reveals?: boolean },
  ): Promise<BoardError | undefined>;
  /**
   * In a real-time match, sets the seat's input, which holds until it is set again. It replaces `play`. The referee
   * takes one input per tick, so a value that is replaced within 1/30 of a second can be lost.
   *
   * @param value An integer from 0 to 65,535. The host ignores any other value. A seat's input is 0 at first.
   */
  input(value: number): void;
  /**
   * Asks the host for the Keccak-256 hash of at most 2,048 bytes, so that a board needs no hashing library.
   *
   * @throws `RangeError` if the host rejects the request.
   */
  hash(data: Uint8Array): Promise<Uint8Array>;
  /**
   * Gives the host the final scores for its result screen, and asks it to wait for the board's last animation. Call it
   * as soon as `shares` is set. It is optional, and has no effect on the payout.
   *
   * @returns `undefined` once the host has accepted the summary, or else the reason for the rejection.
   */
  summarize(summary: GameSummary): Promise<BoardError | undefined>;
}

/** The part of a `MessagePort` that is used here. */
export interface Port {
  onmessage: ((event: never) => void) | null;
  postMessage(message: unknown): void;
}

/**
 * Connects a board that runs in an iframe to its host page. Call it synchronously when the board's script first runs,
 * because the host offers the connection only once, when the frame has loaded.
 *
 * @param show Called with every table update.
 * @example
 * ```ts
 * connect((table) => {
 *   draw(table.state);
 *   button.disabled = !table.canPlay;
 *   button.onclick = () => table.play(Uint8Array.of(4));
 * });
 * ```
 */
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

/**
 * Implements the board's side of the table protocol over any transport. In an iframe, use `connect` instead.
 *
 * @param send Delivers a request to the host.
 * @param show Called with every table update.
 * @returns The function to call with each message from the host.
 */
export function boardClient(
  send: (request: BoardRequest) => void,
  show: (table: BoardTable) => void,
): (message: HostMessage) => void {
  const waiting = new Map<number, (response: ResponseMessage) => void>();
  let id = 0;
  const ask = async (request: object, attempt = 1): Promise<ResponseMessage> => {
    const response = await new Promise<ResponseMessage>((resolve) => {
      waiting.set(++id, resolve);
      send({ ...request, id } as BoardRequest);
    });
    if (response.error !== "RATE_LIMITED" || attempt === ATTEMPTS) return response;
    await sleep(RETRY_MS);
    return ask(request, attempt + 1);
  };
  const playAt =
    ({ nonce }: TableMessage): BoardTable["play"] =>
    async (move, { note, reveals = false } = {}) =>
      (await ask({ type: "play", move: bytesToHex(move), nonce, reveals, ...(note && { note: bytesToHex(note) }) }))
        .error;
  const hash: BoardTable["hash"] = async (data) => {
    const response = await ask({ type: "hash", data: bytesToHex(data) });
    if (response.hash === undefined) throw new RangeError(`the host page did not return a hash: ${response.error}`);
    return hexToBytes(response.hash);
  };
  const summarize: BoardTable["summarize"] = async (summary) => (await ask({ ...summary, type: "summary" })).error;
  const input: BoardTable["input"] = (value) => send({ type: "input", value });
  return (message) => {
    if (message.type === "table") {
      const note = message.note === null ? null : hexToBytes(message.note);
      return show({
        ...message,
        state: hexToBytes(message.state),
        note,
        play: playAt(message),
        input,
        hash,
        summarize,
      });
    }
    waiting.get(message.id)?.(message);
    waiting.delete(message.id);
  };
}
