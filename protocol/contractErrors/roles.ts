import type { ErrorCatalogue } from "./explanation";

/** Errors of the access manager and of OpenZeppelin's `AccessControl`. */
export const ROLE_ERRORS: ErrorCatalogue = {
  AccessManagedUnauthorized: [
    "the account does not have the role that this function requires",
    "use an account that has the role",
  ],
  AccessControlUnauthorizedAccount: [
    "the account does not have the required role on this token",
    "the token's admin can grant the role",
  ],
  AccessControlEnforcedDefaultAdminDelay: ["the delay is not over", "wait until it has passed"],
  AccessManagerNotReady: ["the delay of the scheduled call is not over", "wait until it has passed"],
  AccessManagerNotScheduled: ["the call is not scheduled", "schedule the call first"],
  AccessManagerExpired: ["the scheduled call has expired", "schedule the call again"],
  NotActiveCouncil: ["the account is not the security council, or its term has ended", "use the council's account"],
  AccountSuspended: [
    "the security council has suspended the account from scheduling calls",
    "wait until the suspension ends, or ask the council to lift it",
  ],
  NeverGuardian: ["the account has never been a guardian", "check the guardian's address"],
  NoGuardianToReplace: ["the security council has not revoked a guardian", "ask ADMIN to grant the roles instead"],
  ScheduledCallTooLarge: ["the call is too large to be scheduled", "split it into smaller calls"],
};
