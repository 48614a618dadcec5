import type { AbiTypes, ContractAbi, EventName } from "../../../protocol/contractAbi";
import { isSameAddress } from "../ui/text";
import type { Entry } from "./journal";

/** Decodes one event of some contracts in a transaction. Tokens and receivers can emit anything, so no other log is parsed. */
export const emittedIn = <Abi extends AbiTypes, Name extends EventName<Abi>>(
  { logs = [] }: Pick<Entry, "logs">,
  emitters: readonly (string | undefined)[],
  abi: ContractAbi<Abi>,
  name: Name,
) =>
  logs.flatMap((log) => {
    if (!emitters.some((emitter) => isSameAddress(emitter, log.address))) return [];
    if (log.topics[0] !== abi.getEvent(name).topicHash) return [];
    return [{ emitter: log.address, args: abi.decodeEventLog(name, log) }];
  });
