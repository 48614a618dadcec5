import { within } from "../../runtime/async/abort";
import { httpRequest } from "../../runtime/http/httpRequest";

/** Longest wait for a peer's answer. */
export const PEER_TIMEOUT_MS = 5_000;

/** URL of a route at an operator's endpoint, which may have a path of its own. */
export const peerUrl = (endpoint: string, route: string): URL =>
  new URL(route, endpoint.endsWith("/") ? endpoint : `${endpoint}/`);

/** Asks an operator's endpoint in the same way as the roles do; rejects with the reason unless it answers 200. */
export function requireOk(endpoint: string, route: "health" | "ready", signal: AbortSignal): Promise<void> {
  return within(PEER_TIMEOUT_MS, signal, async (limited) => {
    const { status, body } = await httpRequest(peerUrl(endpoint, route), limited);
    body.destroy();
    if (status !== 200) throw new Error(`HTTP status ${status}`);
  });
}

/** True if {@link requireOk} resolves. */
export const answersOk = (...asked: Parameters<typeof requireOk>): Promise<boolean> =>
  requireOk(...asked).then(
    () => true,
    () => false,
  );
