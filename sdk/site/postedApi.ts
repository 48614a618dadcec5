import { getBytes, hexlify } from "ethers";
import type { IndexedBatch, IndexedLeaf, Page } from "../../protocol/api/indexerApi";
import { RUNNING, decodeLeaf, type Leaf, type LeafOf } from "../../protocol/layer2/ledger/leaves";
import { SequencerApi, type L2Holder, type L2Session } from "../layer2/sequencerApi";
import type { SessionId } from "../layer2/terms";
import { fetcherOf } from "./clientToken";
import { ServerError, ask, type Server } from "./server";

/**
 * The maximum number of pages of an owner's state leaves to read. A limit is needed because anyone can create any
 * number of leaves for an owner.
 */
const PAGES = 4;

/** A running game session according to the latest batch that was posted on layer 1. */
export interface PostedTable {
  /** A counter that increases with every move. It is the sum of the seats' nonces (see `progressOf`). */
  readonly progress: bigint;
  /** The next nonce of each seat. */
  readonly nonces: readonly bigint[];
  /** The game's state, in hex. */
  readonly state: string;
  /**
   * The deadline of the current turn, in Unix seconds. It does not include time added by halts of all games, so it can
   * be earlier than the real deadline.
   */
  readonly deadline: bigint;
  readonly moveSeconds: number;
  readonly stake: bigint;
  /** Resolves to true if validators have certified the batch that last changed the session. */
  isCertified(): Promise<boolean>;
  whole(): Promise<L2Session>;
}

export const progressOf = (seats: readonly { readonly nonce: bigint }[]): bigint =>
  seats.reduce((sum, { nonce }) => sum + nonce, 0n);

/**
 * Reads the layer 2 state from the site's indexer, which executes the batches posted on layer 1. This makes it possible
 * to sign transactions without the sequencer.
 */
export class PostedApi extends SequencerApi {
  /**
   * @param from The service from which individual leaves are read: `api` for the indexer, or `sponsor` for the sponsor,
   * which has no information about certificates.
   */
  constructor(
    private readonly server: Server,
    private readonly from: "api" | "sponsor" = "api",
  ) {
    super(server.origin, fetcherOf(server));
  }

  override async stateOf(index: number): Promise<Leaf | undefined> {
    return (await this.read(index))?.leaf;
  }

  override async nonce(account: number, slot = 0): Promise<bigint> {
    const { nonce, keys } = await this.leafOf("Account", account);
    return slot === 0 ? nonce : (keys[slot - 1]?.nonce ?? 0n);
  }

  override async accountsOf(address: string): Promise<readonly L2Holder[]> {
    const owner = address.toLowerCase();
    const rows = [] as IndexedLeaf[];
    let before: string | undefined = "";
    for (let count = 0; count < PAGES && before !== undefined; count++) {
      const page: Page<IndexedLeaf> = await ask(this.server, `/api/addresses/${owner}/leaves?limit=100${before}`);
      rows.push(...page.rows);
      before = page.next && `&before=${page.next}`;
    }
    const leaves = rows.map(({ index, bytes }) => ({ index, leaf: decodeLeaf(getBytes(bytes)) }));
    const balances = leaves.flatMap(({ index, leaf }) => (leaf?.kind === "Balance" ? [{ ...leaf, index }] : []));
    return leaves.flatMap(({ index, leaf }) => {
      if (leaf?.kind !== "Account") return [];
      const keys = leaf.keys.map((key) => ({ ...key, address: hexlify(key.address) }));
      return [{ ...leaf, index, owner, keys, balances: balances.filter(({ account }) => account === index) }];
    });
  }

  /**
   * Returns a session if it is running in the posted state, and `undefined` otherwise.
   * @param id The session's ID, or a leaf index.
   */
  async table(id: SessionId | number): Promise<PostedTable | undefined> {
    const index = typeof id === "number" ? id : id.index;
    const { leaf, batch } = (await this.read(index)) ?? {};
    if (leaf?.kind !== "Session" || leaf.phase !== RUNNING) return undefined;
    if (typeof id !== "number" && leaf.opening !== id.opening) return undefined;
    return {
      progress: progressOf(leaf.seats),
      nonces: leaf.seats.map(({ nonce }) => nonce),
      state: hexlify(leaf.state),
      deadline: leaf.deadline,
      moveSeconds: leaf.moveSeconds,
      stake: leaf.stake,
      isCertified: async () =>
        /^(certified|final)$/.test((await ask<IndexedBatch>(this.server, `/api/batches/${batch}`)).status),
      whole: () => this.sessionOf(index, leaf),
    };
  }

  /**
   * Builds a full `L2Session` from a session leaf. Its deadlines do not include time added by halts of all games, so
   * they may be too early but are never too late.
   */
  private async sessionOf(index: number, session: LeafOf<"Session">): Promise<L2Session> {
    const players = session.seats.map(async ({ balance, key: bytes, nonce }, player) => {
      const { account } = await this.leafOf("Balance", balance);
      const key = hexlify(bytes);
      const { owner, keys } = await this.leafOf("Account", account);
      const slot = keys.findIndex(({ address, expiry }) => expiry !== 0n && hexlify(address) === key) + 1;
      return { player, balance, account, owner: hexlify(owner), key, slot, nonce };
    });
    const [game, seated] = await Promise.all([this.leafOf("Game", session.game), Promise.all(players)]);
    return {
      ...session,
      index,
      phase: "running",
      seats: session.players,
      players: seated,
      guests: [],
      items: [],
      state: hexlify(session.state),
      game: { ...game, index: session.game, rules: hexlify(game.rules) },
    };
  }

  private async leafOf<Kind extends "Account" | "Balance" | "Game">(kind: Kind, index: number): Promise<LeafOf<Kind>> {
    const leaf = await this.stateOf(index);
    if (leaf?.kind !== kind) throw new ServerError("UNKNOWN_LEAF");
    return leaf as LeafOf<Kind>;
  }

  private async read(index: number) {
    const found = await ask<IndexedLeaf>(this.server, `/${this.from}/leaves/${index}`).catch((error: ServerError) => {
      if (error.code !== "UNKNOWN") throw error;
    });
    return found ? { batch: found.batch, leaf: decodeLeaf(getBytes(found.bytes)) } : undefined;
  }
}
