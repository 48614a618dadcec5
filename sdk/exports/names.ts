/**
 * Resolves, formats and helps to register human-readable account names, such as `ada` or `ada@dice`. The name service
 * is compatible with ENS clients. Start with `namesNetwork`.
 *
 * @packageDocumentation
 */
export { ensName, nodeOf } from "../../protocol/people/names";
export { nameCommitment, nameConsent } from "../../protocol/people/nameClaims";
export { shownName } from "../../protocol/people/shownName";
export { addressOf } from "../chain/addressOf";
export { namesNetwork } from "../chain/namesNetwork";
