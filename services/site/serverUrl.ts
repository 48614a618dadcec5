import { isIP } from "node:net";
import type { Listening } from "../../runtime/http/listen";
import { LOOPBACK } from "./sharedSettings";

/** Returns the URL at which a local process can reach a server. */
export function urlOf({ host, port }: Listening): string {
  const reached = host === "0.0.0.0" || host === "::" ? LOOPBACK : host;
  return `http://${isIP(reached) === 6 ? `[${reached}]` : reached}:${port}`;
}
