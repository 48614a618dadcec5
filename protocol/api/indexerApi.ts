import * as z from "zod";

/*
 * Response schemas of the indexer's API. The server generates its API description from these schemas. The web app
 * imports only their types.
 */

const hex = z.string().regex(/^0x[0-9a-f]*$/);
export const address = z.string().regex(/^0x[0-9a-f]{40}$/);
export const hash = z.string().regex(/^0x[0-9a-f]{64}$/);
export const amount = z
  .string()
  .regex(/^-?\d+$/)
  .describe("A whole number in decimal digits.");
export const time = z.number().describe("Unix seconds.");
export const count = z.number();
export const chainId = z.number().describe("Chain id; 0 is layer 2.");
const values = z.record(z.string(), z.unknown());

export const place = z.object({ block: count, time, transaction: hash });
export type Place = z.infer<typeof place>;

export const pageOf = <Row extends z.ZodType>(row: Row) =>
  z.object({ rows: z.array(row), next: z.string().optional().describe("Pass it as `before` for the next page.") });
export interface Page<Row> {
  readonly rows: Row[];
  readonly next?: string | undefined;
}

export const eventSchema = place
  .extend({
    key: z
      .string()
      .describe("Sort key that orders events by time. It is the same on every indexer of the same chains."),
    chainId,
    contract: z.string(),
    emitter: address,
    name: z.string(),
    args: values,
  })
  .describe("A log of a final block, or a transaction of layer 2, whose block is its batch.");
export type IndexedEvent = z.infer<typeof eventSchema>;

const record = z.object({ first: count, last: count, failures: amount, payout: address });
export const deliverySchema = place.extend(record.shape);
export type IndexedDelivery = z.infer<typeof deliverySchema>;

const transfer = z.object({ from: address, to: address, amount });
export const messageSchema = z.object({
  id: hash,
  source: chainId,
  target: chainId,
  seq: count,
  sender: address,
  recipient: address,
  gasLimit: count,
  deadline: time,
  reclaimable: z.boolean(),
  status: z.enum(["seen", "sent", "executed", "failed", "retried", "reclaimed"]).describe("`seen` is not final."),
  fee: amount,
  transfer: transfer.optional().describe("Tokens that the message moves; `sender` is their contract."),
  sent: place,
  finalAt: time.optional().describe("When this indexer saw the block become final. Absent if it read the block later."),
  delivered: deliverySchema.optional(),
  acknowledged: deliverySchema.optional(),
  retried: place.optional(),
  reclaimed: place.optional(),
});
export type IndexedMessage = z.infer<typeof messageSchema>;
export const wholeMessageSchema = messageSchema.extend({ payload: hex });
export type WholeMessage = z.infer<typeof wholeMessageSchema>;

export const signedHeader = z.object({
  header: z.object({
    source: amount,
    sourceBlock: amount,
    epoch: amount,
    toSeq: amount,
    acc: hash,
    ackSeq: amount,
    resAcc: hash,
  }),
  members: z.array(address),
  signatures: z.array(z.object({ signer: address, signature: hex })),
});
export type SignedHeader = z.infer<typeof signedHeader>;

export const deliveryCallSchema = z.object({
  chainId,
  to: address,
  data: hex,
  gas: amount,
  messages: count,
  results: count,
});
export type DeliveryCall = z.infer<typeof deliveryCallSchema>;

const anchor = z.object({
  chainId,
  name: z.string(),
  gateway: address,
  block: count.describe("A finalized block whose state RPC endpoints still serve."),
  hasRegistry: z.boolean(),
  votes: z.object({ epochLength: count, number: count, hash }).optional().describe("Header that announces validators."),
});
export type Anchor = z.infer<typeof anchor>;

export const evidenceSchema = z
  .object({
    source: anchor,
    target: anchor,
    accBefore: hash,
    leavesAfter: z.array(hash),
    signed: signedHeader.optional(),
    results: z.object({ accBefore: hash, records: z.array(record) }).optional(),
  })
  .describe("Hints for a proof; a client checks each of them against the chains.");
export type Evidence = z.infer<typeof evidenceSchema>;

export const rotationSchema = z.object({
  epoch: count,
  validUntil: time,
  signers: z.array(address),
  signatures: z.array(hex),
});
export type SignedRotation = z.infer<typeof rotationSchema>;

const epoch = z.object({ epoch: count, validUntil: time, signers: z.array(address), block: count });
export type IndexedEpoch = z.infer<typeof epoch>;

export const chainSchema = z.object({
  chainId,
  name: z.string(),
  contracts: z.record(z.string(), address),
  read: z.object({ block: count, time, at: time }).optional().describe("Last final block that was read, and when."),
  epoch: epoch.optional(),
});
export type IndexedChain = z.infer<typeof chainSchema>;

export const laneSchema = z.object({
  source: chainId,
  target: chainId,
  sent: count,
  delivered: count,
  acknowledged: count,
  fee: amount.describe("Price of an empty message with the default gas."),
  pausedSince: time.optional(),
  waitingSince: time
    .optional()
    .describe("Time of the oldest message that has not been acknowledged on its source chain."),
  lastDelivery: place.optional(),
  lastMinute: count,
  hours: z.array(count).describe("Messages in each of the last 24 hours, the present one last."),
});
export type IndexedLane = z.infer<typeof laneSchema>;

const execution = z.object({
  poster: address,
  root: hash,
  inBlobs: z.boolean(),
  segments: count,
  transactions: count,
  invalidSegment: count.optional(),
});
export type Execution = z.infer<typeof execution>;
export const batchSchema = z.object({
  number: count,
  hash,
  status: z.enum(["posted", "certified", "final", "invalid", "dropped"]),
  posted: place,
  finalAt: time.optional(),
  certified: place.extend({ epoch: count }).optional(),
  execution: execution.optional().describe("Result of this indexer's own re-execution."),
});
export type IndexedBatch = z.infer<typeof batchSchema>;
export const certifiersSchema = z.object({ members: z.array(address), signers: z.array(address) });
export type Certifiers = z.infer<typeof certifiersSchema>;

const batchHeader = z.object({
  number: amount,
  parent: hash,
  state: z.object({ root: hash, nextLeaf: count, queue: amount, work: amount }),
  time: amount,
  queueTime: amount,
  postedAt: amount,
  blockNumber: amount,
  poster: address,
  mode: z.literal([0, 1]),
  segments: count,
  data: hash,
});
const replayDataSchema = z.object({
  batch: batchHeader,
  parent: batchHeader,
  segments: z.array(z.object({ body: hex, claimed: hash })).describe("Empty for a batch in blobs."),
  blobs: z
    .array(z.object({ blob: hex.describe("Without the zero bytes at its end."), commitment: hex, proof: hex }))
    .describe("Blobs as they were posted, with their KZG proofs (EIP-4844); empty for a batch in calldata."),
  entries: z.array(hex),
  leaves: z.array(z.object({ index: count, bytes: hex })),
  siblings: z.array(hash),
});
export type ReplayData = z.infer<typeof replayDataSchema>;
export const replaySchema = replayDataSchema.extend({ anchor, rollup: address });
export type Replay = z.infer<typeof replaySchema>;

export const leafSchema = z.object({
  index: count,
  kind: z.string(),
  owner: address.optional(),
  batch: count.describe("Last batch that changed the leaf."),
  fields: values,
  bytes: hex.describe("The leaf as the ledger encodes it; empty if there is none."),
  claimed: place.optional().describe("Payment of an exit on layer 1."),
});
export type IndexedLeaf = z.infer<typeof leafSchema>;

export const positionSchema = z.object({
  contract: z.enum(["NodeStaking", "COSStaking", "Delegation"]),
  id: z.string().describe("Number of the position, or the validator."),
  amount: amount.optional().describe("Staked COS, or shares of a delegation."),
  isCore: z.boolean().optional(),
  end: time.optional(),
  isClosed: z.boolean(),
});
export type IndexedPosition = z.infer<typeof positionSchema>;

export const balanceSchema = z.object({ chainId, token: address, amount });
export type IndexedBalance = z.infer<typeof balanceSchema>;

export const revenueSchema = z
  .object({ token: address, amount })
  .describe("Total game revenue paid to node and COS stakers. The zero address means the native token.");
export type Revenue = z.infer<typeof revenueSchema>;

export const unforwardedRevenueSchema = z
  .object({ contract: z.enum(["GameEngine", "Marketplace"]), gameId: amount, token: address, amount })
  .describe("Revenue that a contract holds for a game until someone calls `creditRevenue`.");
export type UnforwardedRevenue = z.infer<typeof unforwardedRevenueSchema>;

export const layer2RevenueSchema = z
  .object({
    index: count,
    asset: count,
    fees: amount,
    isCollected: z.boolean().describe("True for a withdrawal, and false for the leaf of a game or a market."),
  })
  .describe("A layer 2 leaf with fees that have not been paid out on layer 1.");
export type Layer2Revenue = z.infer<typeof layer2RevenueSchema>;

const token = z.object({
  chainId,
  address,
  isLockbox: z.boolean(),
  backing: amount.describe("Issued by this contract, or locked in it."),
  supply: amount,
  pausedSince: time.optional(),
});
export const supplySchema = z.object({
  symbol: z.string(),
  name: z.string(),
  decimals: count,
  contracts: z.array(token),
  backing: amount,
  onTheWay: amount,
  early: amount.describe("Arrived from blocks that the indexer has not read yet."),
  excess: amount.describe("Supplies + onTheWay − early − backing."),
  unbalancedSince: time.optional().describe("Time of the first arrival without a departure."),
  verdict: z
    .enum(["balanced", "unbalanced", "unknown"])
    .describe("`unknown`: linked to a contract that is not indexed."),
});
export type Supply = z.infer<typeof supplySchema>;

const validator = z.object({
  operator: address,
  signer: address,
  publicUrl: z.string(),
  status: z.string(),
  deposit: amount,
  bond: amount,
  commissionBps: count,
  checked: count,
  missed: count,
});
export type IndexedValidator = z.infer<typeof validator>;
const spread = z.object({
  subject: z.string(),
  parties: count,
  largestBps: count,
  third: count.describe("Fewest parties that have more than a third."),
  twoThirds: count.describe("Fewest parties that have two thirds."),
});
export type Spread = z.infer<typeof spread>;
export const validatorsSchema = z.object({ time, validators: z.array(validator), spreads: z.array(spread) });
export type Validators = z.infer<typeof validatorsSchema>;

export const slashingSchema = place.extend({
  key: z.string().describe("Key of the registry's event."),
  operator: address,
  signer: address,
  offence: count.describe("Number of the registry's `Offence`."),
  evidence: hash.describe("Hash of the digests of the signed statements."),
  deposit: amount.describe("Wei that the operator lost."),
  bond: amount.describe("COS that the operator and its delegators lost."),
});
export type IndexedSlashing = z.infer<typeof slashingSchema>;
export const statementsSchema = z
  .array(z.object({ content: values, signature: hex }))
  .describe("One invalid statement, or two conflicting ones. `content` also identifies the contract that it is for.");
export type Statements = z.infer<typeof statementsSchema>;

export const rolesSchema = z.object({
  chainId,
  roles: z.array(
    z.object({
      name: z.string(),
      members: z.array(z.object({ account: address, delaySeconds: count, since: time })),
      functions: z.array(z.string()),
    }),
  ),
  scheduled: z.array(z.object({ caller: address, call: z.string(), data: hex, from: time })),
});
export type Roles = z.infer<typeof rolesSchema>;

export const conditionSchema = z.object({
  level: z.enum(["halted", "late", "low", "notice"]),
  code: z.string(),
  what: z.string(),
  template: z.string().optional().describe("`what` with placeholders such as `{chain}`, for translation."),
  values: z.record(z.string(), z.string()).optional().describe("The value of each placeholder in `template`."),
  since: time.optional(),
  meaning: z.string().describe("The impact on users' funds."),
});
export type Condition = z.infer<typeof conditionSchema>;

export const matchSchema = z.object({
  kind: z.enum([
    "messages",
    "transactions",
    "batches",
    "addresses",
    "leaves",
    "sessions",
    "tables",
    "items",
    "attestations",
  ]),
  id: z.string(),
  label: z.string(),
});
export type Match = z.infer<typeof matchSchema>;

const isProvisional = z.boolean().describe("True until the player has had ten different opponents.");

export const resultSchema = z
  .object({
    table: z.string().describe("The table's name in links."),
    sessionId: hash,
    gameId: count,
    time,
    seats: z.array(address),
    shares: z.array(count).describe("Basis points of the pot."),
    stake: amount,
    paid: z.array(amount).describe("The seats' parts of the pot, without the rake."),
    asset: count,
    moveSeconds: count,
    state: hex,
    ratings: z
      .array(z.object({ before: count, after: count, isProvisional }))
      .optional()
      .describe("Each seat's rating before and after this game. It is absent if the game was not rated."),
  })
  .describe("A game of layer 2 that was paid by its outcome.");
export type GameResult = z.infer<typeof resultSchema>;

export const ratingSchema = z.object({
  gameId: count,
  owner: address,
  rating: count,
  games: count,
  wins: count,
  isProvisional,
});
export type Rating = z.infer<typeof ratingSchema>;

/** The maximum number of players, and of tables, in one request for a game's standings. */
export const MAX_STANDINGS = { players: 16, tables: 8 } as const;

export const standingsSchema = z
  .object({
    players: z
      .record(address, z.object({ rating: count, games: count, wins: count, opponents: z.array(address) }))
      .describe("The players who have a rating, each with their first ten opponents."),
    pairs: z
      .record(z.string(), count)
      .describe("The number of today's games between two players, keyed by their sorted addresses with a colon."),
    indexed: z.array(z.string()).describe("Those of the given tables whose results are indexed."),
  })
  .describe("What the ratings of the next games depend on.");
export type IndexedStandings = z.infer<typeof standingsSchema>;
export type Standings = Omit<IndexedStandings, "indexed">;

export const playerSchema = z.object({
  ratings: z.array(
    ratingSchema.extend({
      versions: z.array(count).optional().describe("IDs of all versions of the game, which share this rating."),
    }),
  ),
});
export type Player = z.infer<typeof playerSchema>;

export const scoreSchema = z.object({
  owner: address,
  points: count.describe("2 for a win, 1 for a draw."),
  games: count,
});
export type Score = z.infer<typeof scoreSchema>;

export const orderSchema = z
  .object({
    hash,
    order: z.object({
      side: count,
      maker: address,
      taker: address,
      id: amount,
      amount,
      token: address,
      unitPrice: amount,
      maxFeeBps: amount,
      expiry: amount,
      salt: amount,
      counter: amount,
    }),
    signature: hex,
  })
  .describe("A signed sell order priced in the native token, in the form that `Marketplace.fill` takes.");
export type IndexedOrder = z.infer<typeof orderSchema>;

const questSchema = z
  .object({
    id: count,
    until: time,
    played: count,
    won: count,
    achievements: amount.describe("Bits."),
    item: amount,
    amount,
    left: count.describe("Players who can still claim it."),
  })
  .describe("A quest of `GameQuests`.");
export type IndexedQuest = z.infer<typeof questSchema>;

/** The maximum number of games in one request to `/api/versions`. */
export const MAX_VERSION_QUERIES = 100;

export const versionsSchema = z.object({
  all: z.array(count).describe("IDs of all versions, oldest first. It is empty if the game is not indexed."),
  active: z.array(count).describe("Those that are not retired, and still have the same developer as the first one."),
});
export type Versions = z.infer<typeof versionsSchema>;

export const gameStatsSchema = z.object({
  players: count.describe("Addresses that have finished a table, not counting the site's bots."),
  tables: count.describe("Layer 2 tables that were played to the end."),
  itemsSold: amount.describe("Quantity of the game's items that was bought on layer 2, including resales."),
  salesWei: amount.describe("What buyers paid for those items in the native token, in wei."),
});
export type GameStats = z.infer<typeof gameStatsSchema>;

export const collectionSchema = z.object({
  index: count.describe("Index of the withdrawal's leaf."),
  asset: count,
  fees: amount.describe("The rake or the marketplace's fees, before they are shared."),
  royalties: amount,
  item: amount.optional().describe("ID of the item whose market has earned this. It is absent for a rake."),
});
export type Collection = z.infer<typeof collectionSchema>;

export const questsSchema = z.object({
  quests: z.array(questSchema),
  claimed: z.array(count).describe("The quests that the player has claimed."),
  achievements: amount.describe("Bitmask of the player's achievements in this game."),
});
export type GameQuests = z.infer<typeof questsSchema>;
