import { ServerError, ask, type Server } from "./server";

/** Sends a request to the site's sponsor. Throws ServerError, `SPONSOR_UNAVAILABLE` without an answer. */
export function askSponsor<Value>(server: Server, name: string, body?: object): Promise<Value> {
  return ask<Value>(server, `/sponsor/${name}`, body).catch((error: ServerError): never => {
    throw error.code === "UPSTREAM_UNAVAILABLE" ? new ServerError("SPONSOR_UNAVAILABLE") : error;
  });
}

/** Requests an account, on a test network with coins. The sponsor gives none to a player with enough. */
export async function requestFunds(server: Server, address: string): Promise<void> {
  await askSponsor(server, "fund", { address }).catch((error: ServerError) => {
    // The answer to an earlier request was lost.
    if (error.code !== "ALREADY_FUNDED") throw error;
  });
}

/** Asks the sponsor to queue a signed move or withdrawal, in hex, on layer 1. Throws ServerError. */
export async function askToForce(server: Server, signed: string): Promise<void> {
  await askSponsor(server, "forces", { signed });
}
