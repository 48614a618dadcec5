/**
 * Resolves, formats and helps to register human-readable account names, such as `ada` or `ada@dice`. The name service
 * is compatible with ENS clients. Start with `namesNetwork`.
 *
 * @packageDocumentation
 */
export { ensName, nodeOf } from "../../protocol/names";
export { nameCommitment, nameConsent } from "../../protocol/apps/people/nameClaims";
export { shownName } from "../../protocol/api/shownName";
export { addressOf } from "../chain/addressOf";
export { namesNetwork } from "../chain/namesNetwork";
