import { ZeroHash, concat, getBytes, hexlify, keccak256, randomBytes } from "ethers";
import { SdkError } from "../errors";
import type { GameBoard, Secrets } from "./gameBoard";

const PHASES = ["commit", "mix", "bid", "show", "over"] as const;
const HEAD_BYTES = 9;
const HASH_BYTES = 32;
export const FACES = [1, 2, 3, 4, 5, 6] as const;

/** A bid, which claims that at least `quantity` of all players' dice show `face`. */
export interface LiarsDiceBid {
  readonly quantity: number;
  readonly face: number;
}

export type LiarsDiceChoice = LiarsDiceBid | "doubt";

export interface LiarsDiceView {
  /**
   * The current phase of the round:
   * - `commit`: every player commits to a secret.
   * - `mix`: every player reveals the preimage of their commitment, and these values together randomize the dice.
   * - `bid`: the players take turns bidding.
   * - `show`: every player reveals their dice after a bid is challenged.
   * - `over`: the game has ended.
   */
  readonly phase: (typeof PHASES)[number];
  /** The round number, counted from 0. */
  readonly round: number;
  /** The number of dice that each player has. A player with no dice is eliminated. */
  readonly dice: readonly number[];
  /** The player who bids next. After a challenge, it is the player who challenged. */
  readonly turn: number;
  readonly bid: (LiarsDiceBid & { readonly bidder: number }) | undefined;
  /** The number of dice revealed so far that show the face of the challenged bid. */
  readonly found: number;
  /**
   * The players who have already moved in the current phase. It applies to the phases in which every player must move.
   */
  readonly moved: readonly number[];
  /** Each player's commitment. It is replaced by its preimage when the player moves in the `mix` phase. */
  readonly hashes: readonly string[];
  /**
   * The most recently challenged bid, with all players' dice. It is `undefined` before the first challenge, and from
   * each new challenge until all players have revealed their dice.
   */
  readonly showdown: LiarsDiceShowdown | undefined;
}

export interface LiarsDiceShowdown extends LiarsDiceBid {
  readonly bidder: number;
  /** The player who lost a die. */
  readonly loser: number;
  /** The dice of each player. */
  readonly hands: readonly (readonly number[])[];
}

/**
 * The state decoder and move encoder for the Liar's Dice sample game. A choice is a bid (`quantity` and `face`), or
 * `"doubt"` to challenge the previous bid. `followUp` produces the commit-reveal moves that roll and show the dice.
 */
export const liarsDice: GameBoard<LiarsDiceView, LiarsDiceChoice> = {
  read(state) {
    const at = (index: number): number => state[index] ?? 0;
    const players = [...Array(at(0)).keys()];
    const quantity = at(4);
    const face = at(5);
    const bidder = at(6);
    return {
      phase: PHASES[at(1)] ?? "over",
      round: at(2),
      turn: at(3),
      bid: quantity === 0 ? undefined : { quantity, face, bidder },
      found: at(7),
      moved: players.filter((player) => (at(8) >> player) & 1),
      dice: players.map((player) => at(HEAD_BYTES + player)),
      hashes: players.map((player) => {
        const from = HEAD_BYTES + players.length + HASH_BYTES * player;
        return hexlify(state.slice(from, from + HASH_BYTES));
      }),
      showdown: showdownOf(state.slice(HEAD_BYTES + (1 + HASH_BYTES) * players.length), players),
    };
  },

  waitingFor(view) {
    if (view.phase === "over") return [];
    if (view.phase === "bid") return [view.turn];
    return playersLeft(view).filter((player) => !view.moved.includes(player));
  },

  choices(view, player) {
    if (view.phase !== "bid" || view.turn !== player) return [];
    const dice = view.dice.reduce((sum, count) => sum + count, 0);
    const bids = Array.from({ length: dice }, (_, index) =>
      FACES.map((face) => ({ quantity: index + 1, face })),
    ).flat();
    const { bid } = view;
    return bid === undefined ? bids : [...bids.filter((each) => isHigher(each, bid)), "doubt"];
  },

  async move(_view, _player, choice) {
    return choice === "doubt" ? Uint8Array.of(0) : Uint8Array.of(choice.quantity, choice.face);
  },

  async followUp(view, player, secrets) {
    if (view.phase === "bid" || !liarsDice.waitingFor(view).includes(player)) return undefined;
    if (view.phase === "commit") return getBytes(await commit(view, player, secrets));
    const secret = await ownSecret(view, player, secrets);
    if (secret === undefined) throw new SdkError("SECRET_MISSING", { context: { player } });
    return getBytes(view.phase === "mix" ? bound(secret, view, player) : secret);
  },

  result(view) {
    if (view.phase !== "over") return undefined;
    const left = playersLeft(view);
    const share = Math.floor(10_000 / left.length);
    const rest = 10_000 - share * left.length;
    return view.dice.map((dice, player) => (dice === 0 ? 0 : player === left.at(-1) ? share + rest : share));
  },
};

/**
 * Computes a player's dice from their secret. Returns `undefined` before the `mix` phase is complete, if the player has
 * no dice left, or if the player committed on another device.
 */
export async function ownDice(
  view: LiarsDiceView,
  player: number,
  secrets: Secrets,
): Promise<readonly number[] | undefined> {
  if (view.phase !== "bid" && view.phase !== "show") return undefined;
  const secret = await ownSecret(view, player, secrets);
  if (secret === undefined) return undefined;
  let digits = BigInt(keccak256(concat([secret, keccak256(concat(view.hashes))])));
  return Array.from({ length: view.dice[player] ?? 0 }, () => {
    const die = Number(digits % BigInt(FACES.length)) + 1;
    digits /= BigInt(FACES.length);
    return die;
  });
}

function showdownOf(bytes: Uint8Array, players: readonly number[]): LiarsDiceShowdown | undefined {
  const [quantity = 0, face = 0, bidder = 0, loser = 0] = bytes;
  const hands = players.map((player) => {
    const [high = 0, low = 0] = bytes.slice(4 + 2 * player);
    return [0, 3, 6, 9, 12].map((shift) => ((256 * high + low) >> shift) & 7).filter(Boolean);
  });
  return quantity === 0 ? undefined : { quantity, face, bidder, loser, hands };
}

async function commit(view: LiarsDiceView, player: number, secrets: Secrets): Promise<string> {
  const secret = hexlify(randomBytes(HASH_BYTES));
  const commitment = bound(bound(secret, view, player), view, player);
  await secrets.keep(commitment, secret);
  return commitment;
}

/**
 * Returns a player's secret for the current round, or `undefined` if the player has not committed or committed on
 * another device.
 */
export async function ownSecret(view: LiarsDiceView, player: number, secrets: Secrets): Promise<string | undefined> {
  const hash = view.hashes[player];
  if (hash === undefined || hash === ZeroHash) return undefined;
  // Secrets are stored under their commitment. After mixing, the state holds its preimage, so hash that again.
  const isMixed = view.phase === "mix" ? view.moved.includes(player) : view.phase !== "commit";
  return secrets.find(isMixed ? bound(hash, view, player) : hash);
}

/**
 * Hashes a value together with the round and the player number, so that a player who copies someone else's commitment
 * cannot reveal it.
 */
function bound(value: string, { round }: LiarsDiceView, player: number): string {
  return keccak256(concat([value, Uint8Array.of(round, player)]));
}

function playersLeft({ dice }: LiarsDiceView): readonly number[] {
  return [...dice.keys()].filter((player) => dice[player] !== 0);
}

function isHigher(bid: LiarsDiceBid, than: LiarsDiceBid): boolean {
  return bid.quantity === than.quantity ? bid.face > than.face : bid.quantity > than.quantity;
}
