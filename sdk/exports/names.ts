// Names in the place of addresses.
export { ensName, nodeOf } from "../../protocol/people/names";
export { nameCommitment, nameConsent } from "../../protocol/people/nameClaims";
export { shownName } from "../../protocol/people/shownName";
export { addressOf } from "../chain/addressOf";
export { namesNetwork } from "../chain/namesNetwork";
