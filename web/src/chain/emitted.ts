import type { Interface } from "ethers";
import { isSameAddress } from "../ui/text";
import type { Entry } from "./journal";

/** Decodes one event of some contracts in a transaction. Tokens and receivers can emit anything, so no other log is parsed. */
export const emittedIn = (
  { logs = [] }: Pick<Entry, "logs">,
  emitters: readonly (string | undefined)[],
  abi: Interface,
  name: string,
) =>
  logs.flatMap((log) => {
    const event = emitters.some((emitter) => isSameAddress(emitter, log.address)) ? abi.parseLog(log) : null;
    return event?.name === name ? [{ emitter: log.address, args: event.args }] : [];
  });
