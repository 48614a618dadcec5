import type { AbiTypes, ContractAbi, EventName } from "../../../protocol/contractAbi";
import { isSameAddress } from "../ui/text";
import type { Entry } from "./journal";

/**
 * Decodes the occurrences of one event that the given contracts emitted in a transaction. No other logs are parsed,
 * because tokens and receiver contracts can emit arbitrary data.
 */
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
