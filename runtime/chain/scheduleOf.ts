import { revertData } from "../../protocol/revertData";

/** The latest date that can be scheduled, in Unix seconds. */
const LAST_DATE = 2n ** 48n - 1n;
/** The revert data of an arithmetic overflow, `Panic(0x11)`. */
const OVERFLOW = /^0x4e487b710{62}11$/;

/**
 * Returns the Unix time from which an `AccessManager` operation can be executed, or 0 if it is not pending. Use this
 * instead of `getSchedule`, which reverts for a date so late that the expiry overflows. Any role member can schedule
 * such a call.
 */
export async function scheduleOf(
  manager: { getSchedule(operation: string): Promise<bigint> },
  operation: string,
): Promise<bigint> {
  try {
    return await manager.getSchedule(operation);
  } catch (error) {
    if (OVERFLOW.test(revertData(error) ?? "")) return LAST_DATE;
    throw error;
  }
}
