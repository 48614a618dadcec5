import { hexlify } from "ethers";
import { ACTIVITY_PATH } from "../../../../protocol/api/activity";
import { encodeLeaf, type Leaf } from "../../../../protocol/layer2/ledger/leaves";
import { counterOf } from "../../../../protocol/layer2/transactions/signing";
import { HttpError, notFound, parseRequest } from "../../../../runtime/http/httpError";
import type { Sequencer } from "../sequencer";
import type { Page } from "../execution/ownerIndex";
import { accountJson, accountsJson, busyMessage, sessionJson } from "./apiJson";
import { leafJson } from "./leafJson";
import {
  PAGE,
  activityQuery,
  addressParams,
  indexParams,
  marketsQuery,
  nonceQuery,
  offersQuery,
  page,
} from "./requestMessages";
import { requireScope } from "./seatLane";
import type { Handler, Router } from "./router";

/** Returns the pending state; throws BUSY with status 503 unless this process is the leader and serves clients. */
export function stateOf({ state }: Pick<Sequencer, "state">): NonNullable<Sequencer["state"]> {
  if (state === undefined) throw new HttpError(503, "BUSY", busyMessage);
  return state;
}

/** Returns a function that adds a GET route, whose result or error is sent once the state that it read is durable. */
function durableGet(api: Router, sequencer: Pick<Sequencer, "state">) {
  return (path: string, read: Handler): void => {
    api.get(path, async (request) => {
      const { state } = sequencer;
      try {
        return read(request);
      } finally {
        await state?.durable();
      }
    });
  };
}

/** Reads one page of a list. If there are more results, `next` is the `after` value for the following page. */
function pageOf(
  { after, limit }: Page,
  read: (page: Page) => readonly number[],
): { readonly found: readonly number[]; readonly next?: number } {
  const list = read({ after, limit: limit + 1 });
  const found = list.slice(0, limit);
  return { found, ...(list.length > limit && { next: found.at(-1) ?? after }) };
}

/** Registers the routes that serve leaves, accounts, sessions and games from the sequencer's pending state. */
export function stateRoutes(api: Router, sequencer: Pick<Sequencer, "intake" | "state">): void {
  const get = durableGet(api, sequencer);
  const leafAt = (index: number): Leaf => {
    const leaf = stateOf(sequencer).leaf(index);
    if (leaf === undefined) throw notFound("EMPTY_LEAF", `Leaf ${index} is empty.`);
    return leaf;
  };

  get("/rollup/leaves/:index", (request) => {
    const { index } = parseRequest(indexParams, request.params);
    requireScope(sequencer.state, request.sender.id);
    const leaf = leafAt(index);
    return { ...(leafJson(index, leaf) as object), bytes: hexlify(encodeLeaf(leaf)) };
  });

  get("/rollup/accounts/:index/nonce", (request) => {
    const { index } = parseRequest(indexParams, request.params);
    const leaf = leafAt(index);
    if (leaf.kind !== "Account") {
      throw notFound("NOT_AN_ACCOUNT", `Leaf ${index} is not an account. Its kind is ${leaf.kind}.`);
    }
    const { slot } = parseRequest(nonceQuery, request.query);
    const current = (slot === 0 ? leaf : leaf.keys[slot - 1])?.nonce ?? 0n;
    return { account: index, slot, nonce: sequencer.intake.nextNonce(counterOf(index, slot), current).toString() };
  });

  get("/rollup/accounts/:index", (request) => {
    const { index } = parseRequest(indexParams, request.params);
    const account = accountJson(stateOf(sequencer), index, PAGE);
    if (account === undefined) throw notFound("NOT_AN_ACCOUNT", `Leaf ${index} is not an account.`);
    return account;
  });

  get("/rollup/sessions/:index", (request) => {
    const { index } = parseRequest(indexParams, request.params);
    requireScope(sequencer.state, request.sender.id);
    const session = sessionJson(stateOf(sequencer), index);
    if (session === undefined) throw notFound("NOT_A_SESSION", `there is no session at leaf ${index}`);
    return session;
  });

  get("/rollup/accounts/:index/sessions", (request) => {
    const { index } = parseRequest(indexParams, request.params);
    const query = parseRequest(page, request.query);
    const { found, ...next } = pageOf(query, (part) => stateOf(sequencer).index.sessionsOf(index, part));
    return { sessions: found, ...next };
  });

  get("/rollup/games", () => ({
    games: stateOf(sequencer).index.games.map((index) => leafJson(index, leafAt(index))),
  }));

  get(ACTIVITY_PATH, ({ query }) =>
    stateOf(sequencer).index.running.summary(new Set(parseRequest(activityQuery, query).exclude)),
  );

  get("/rollup/markets", (request) => {
    const { id } = parseRequest(marketsQuery, request.query);
    return {
      markets: stateOf(sequencer)
        .index.marketsOf(id)
        .map((index) => leafJson(index, leafAt(index))),
    };
  });

  ownerRoutes(api, sequencer);
}

/** Adds the routes that find leaves by owner, account, key and offered item. */
function ownerRoutes(api: Router, sequencer: Pick<Sequencer, "state">): void {
  const get = durableGet(api, sequencer);
  const leafPage = (page: Page, read: (page: Page) => readonly number[]): object => {
    const { found, ...next } = pageOf(page, read);
    const { leaf } = stateOf(sequencer);
    return { leaves: found.map((index) => leafJson(index, leaf(index) as Leaf)), ...next };
  };

  get("/rollup/accounts/:index/items", (request) => {
    const { index } = parseRequest(indexParams, request.params);
    const query = parseRequest(page, request.query);
    return leafPage(query, (part) => stateOf(sequencer).index.itemsOf(index, part));
  });

  get("/rollup/offers", (request) => {
    const { id, ...query } = parseRequest(offersQuery, request.query);
    return leafPage(query, (part) => stateOf(sequencer).index.offersOf(id, part));
  });

  get("/rollup/owners/:address", (request) => {
    const { address } = parseRequest(addressParams, request.params);
    const query = parseRequest(page, request.query);
    return {
      owner: hexlify(address),
      ...leafPage(query, (part) => stateOf(sequencer).index.accountsOf(address, part)),
    };
  });

  get("/rollup/owners/:address/exits", (request) => {
    const { address } = parseRequest(addressParams, request.params);
    const query = parseRequest(page, request.query);
    return { owner: hexlify(address), ...leafPage(query, (part) => stateOf(sequencer).index.exitsOf(address, part)) };
  });

  get("/rollup/owners/:address/accounts", (request) => {
    const { address } = parseRequest(addressParams, request.params);
    return { owner: hexlify(address), accounts: accountsJson(stateOf(sequencer), address) };
  });

  get("/rollup/keys/:address", (request) => {
    const { address } = parseRequest(addressParams, request.params);
    const query = parseRequest(page, request.query);
    return {
      key: hexlify(address),
      ...leafPage(query, (part) => stateOf(sequencer).index.accountsOfKey(address, part)),
    };
  });
}
