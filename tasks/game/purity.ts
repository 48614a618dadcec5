import { rejectionReason } from "../../protocol/game/rulesCheck";
import { TaskError } from "../taskError";

/** Refuses rules that the registry refuses, and says why. */
export function requireAdmitted(name: string, code: Uint8Array): void {
  const reason = rejectionReason(code);
  if (reason !== undefined) throw new TaskError(`The registry would reject ${name}: ${reason}`);
}
