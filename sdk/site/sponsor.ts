import type { ReadyNetwork } from "../../protocol/api/siteNetwork";
import { ServerError, ask, type Server } from "./server";

/**
 * Sends a request to the site's sponsor.
 * @throws `ServerError` if the request fails. The code is `SPONSOR_UNAVAILABLE` if the sponsor does not respond.
 */
export function askSponsor<Value>(server: Server, name: string, body?: object): Promise<Value> {
  return ask<Value>(server, `/sponsor/${name}`, body).catch((error: ServerError): never => {
    throw error.code === "UPSTREAM_UNAVAILABLE" ? new ServerError("SPONSOR_UNAVAILABLE") : error;
  });
}

/** Requests that the site's sponsor open a layer 2 account for an address, unless the address already has one. */
export async function requestAccount(server: Server, address: string): Promise<void> {
  await askSponsor(server, "accounts", { address });
}

/**
 * Requests the gift of a test network for an address, unless its balance covers the site's wager. The sponsor opens an
 * account if necessary.
 * @throws `ServerError` with `NO_GIFT` if the address has already received its gift or the network has none, or with
 *   `BUDGET_SPENT` or `IP_RATE_LIMITED` if a daily limit is reached.
 */
export async function requestFunds(server: Server, address: string): Promise<void> {
  await askSponsor(server, "fund", { address }).catch((error: ServerError) => {
    // This is also the response if an earlier request succeeded but its response was lost.
    if (error.code !== "ALREADY_FUNDED") throw error;
  });
}

/**
 * Requests the gift of a test network for a player who is about to wager or spend. Failures are ignored, because the
 * player can still deposit, and whatever needs the funds reports a low balance.
 */
export async function tryGift(server: Server, { isTestnet }: ReadyNetwork, address: string): Promise<void> {
  if (isTestnet) await requestFunds(server, address).catch(() => undefined);
}

/**
 * Requests that the site's sponsor force a signed move or withdrawal, given in hex, by adding it to the L1 queue.
 * @throws `ServerError` if the request fails.
 */
export async function askToForce(server: Server, signed: string): Promise<void> {
  await askSponsor(server, "forces", { signed });
}
