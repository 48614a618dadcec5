import { ZeroHash, concat, getBytes, hexlify, keccak256, randomBytes } from "ethers";
import { SdkError } from "../errors";
import type { GameBoard, Secrets } from "./gameBoard";

const PHASES = ["commit", "mix", "bid", "show", "over"] as const;
const HEAD_BYTES = 9;
const HASH_BYTES = 32;
export const FACES = [1, 2, 3, 4, 5, 6] as const;

/** The claim that at least `quantity` of all dice show `face`. */
export interface LiarsDiceBid {
  readonly quantity: number;
  readonly face: number;
}

export type LiarsDiceChoice = LiarsDiceBid | "doubt";

export interface LiarsDiceView {
  /**
   * `commit`: all commit to secrets. `mix`: all mix them into the dice. `bid`: players bid in turns. `show`: all show
   * after a doubt.
   */
  readonly phase: (typeof PHASES)[number];
  /** Number of the round, from 0. */
  readonly round: number;
  /** Number of dice by player; a player without dice is out. */
  readonly dice: readonly number[];
  /** The player who bids next; after a doubt, the player who doubted. */
  readonly turn: number;
  readonly bid: (LiarsDiceBid & { readonly bidder: number }) | undefined;
  /** Number of dice shown so far with the bid's face. */
  readonly found: number;
  /** The players who have moved, in phases in which all move. */
  readonly moved: readonly number[];
  /** Each player's commitment; replaced by its preimage when the player mixes. */
  readonly hashes: readonly string[];
  /** The last doubted bid with all dice; undefined before the first one, and from the next doubt until all have shown. */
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
    const [quantity, face, bidder] = [at(4), at(5), at(6)];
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
 * Returns a player's dice; undefined before all have mixed, for a player without dice, or if the player committed on
 * another device.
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

/** Returns a player's secret of this round; undefined if the player has none or committed on another device. */
export async function ownSecret(view: LiarsDiceView, player: number, secrets: Secrets): Promise<string | undefined> {
  const hash = view.hashes[player];
  if (hash === undefined || hash === ZeroHash) return undefined;
  // Secrets are stored under the commitment, which its preimage replaces in the state.
  const isMixed = view.phase === "mix" ? view.moved.includes(player) : view.phase !== "commit";
  return secrets.find(isMixed ? bound(hash, view, player) : hash);
}

/** Hashes a value with round and player, so that no other player can reveal a copied commitment. */
function bound(value: string, { round }: LiarsDiceView, player: number): string {
  return keccak256(concat([value, Uint8Array.of(round, player)]));
}

function playersLeft({ dice }: LiarsDiceView): readonly number[] {
  return [...dice.keys()].filter((player) => dice[player] !== 0);
}

function isHigher(bid: LiarsDiceBid, than: LiarsDiceBid): boolean {
  return bid.quantity === than.quantity ? bid.face > than.face : bid.quantity > than.quantity;
}
