import { MINUTE_MS, useCachedQuery } from "../../chain/queries";
import { guest } from "../../account/remembered";
import { endGuest } from "./guest";

/** Retires the guest of a browser that has signed in, once its games are over. It renders nothing. */
export function GuestExit() {
  useCachedQuery(`end guest ${guest.value}`, endGuest, { everyMs: () => MINUTE_MS });
  return null;
}
