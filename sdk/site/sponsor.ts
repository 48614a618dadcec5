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

/**
 * Requests that the site's sponsor open a layer 2 account for an address. On a test network, the account is also funded
 * with the native token, unless the player already has enough.
 */
export async function requestFunds(server: Server, address: string): Promise<void> {
  await askSponsor(server, "fund", { address }).catch((error: ServerError) => {
    // `ALREADY_FUNDED` means that an earlier request succeeded but its response was lost.
    if (error.code !== "ALREADY_FUNDED") throw error;
  });
}

/**
 * Requests that the site's sponsor force a signed move or withdrawal, given in hex, by adding it to the L1 queue.
 * @throws `ServerError` if the request fails.
 */
export async function askToForce(server: Server, signed: string): Promise<void> {
  await askSponsor(server, "forces", { signed });
}
