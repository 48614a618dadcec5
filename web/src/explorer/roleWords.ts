/** Powers of each role of `deploy/roles/roles.ts`, in words for holders. */
export const ROLE_WORDS: Readonly<Record<string, string>> = {
  ADMIN: "Can give and take every other role, and change its delay.",
  LANE_ADMIN: "Can open lanes to other chains, and set their fees and limits.",
  GUARDIAN: "Can stop a lane, a validator or new sessions of a game, and cancel what other roles have scheduled.",
  PAUSER: "Can stop all lanes. Tokens on their way then wait.",
  PARAMETERS: "Can change fees, shares of revenue and the weight of new pledges.",
  RECOVERY:
    "Can resume a lane, and name new signers once a set has ended. With over a third of the old signers it could then forge messages.",
  CERTIFIER: "Can allow somebody to create tokens.",
  TREASURER:
    "Can spend the ecosystem’s and the airdrop’s COS, change future releases, and redirect the treasury’s income.",
  CREDITOR: "Divides a game’s revenue. Only contracts should have it.",
  GAME_CREDITOR: "Passes on what games have earned. Only contracts should have it.",
  ROLLUP_ADMIN:
    "Can admit sequencers, list assets, price deposits and forced transactions within a cap, and halt moves for a time.",
  PUBLIC: "Everybody has this role.",
};
