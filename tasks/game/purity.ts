import { rejectionReason } from "../../protocol/game/rulesCheck";
import { TaskError } from "../taskError";

/** Throws an error with the reason if the game registry would reject this rules bytecode. */
export function requireAdmitted(name: string, code: Uint8Array): void {
  const reason = rejectionReason(code);
  if (reason !== undefined) throw new TaskError(`The registry would reject ${name}: ${reason}`);
}
