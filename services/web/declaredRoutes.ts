import { SERVICE_ROUTES, type Routes } from "../../runtime/declared/routes";

/** The web server's routes. See docs/specification/services/web.md#http-api. */
export const WEB_ROUTES: Routes = {
  "GET /network": "Returns the site's chains, contracts, games and fees.",
  "GET /tokens": "Returns `{}`, or 401 `TOKEN_REQUIRED` if the request has no client token.",
  "GET /tokens/challenge": "Returns the challenge of a proof of work.",
  "POST /tokens":
    "Issues a client token. Takes `{ challenge, solution }`, and returns `{ token, expiresIn }`, with the time in " +
    "seconds.",
  "GET /games": "Returns the sample games and the listed games.",
  "GET /games/:path":
    "Returns one game, with its rules bytecode. With `?newest`, it returns the version that the site offers for new " +
    "tables.",
  "GET /boards/:cid":
    "Returns a board, with sandbox headers. With `?loader`, it returns a page that runs the board that its parent " +
    "posts to it.",
  "GET /previews/:game": "Returns a listed game's picture, for link previews.",
  "GET /airdrops/:account": "Returns an account's airdrop entries and proofs.",
  "POST /rpc": "Serves JSON-RPC for the home chain.",
  "POST /rpc/:chainId": "Serves JSON-RPC for another chain.",
  "GET /lobby": "Returns the numbers of waiting players. The parameters `game` and `room` are optional.",
  "GET /lobby/ready":
    "Returns an invitation's ready check. Takes the `pool` of the invitation's ticket, and returns `{ stage, ready " +
    "}`.",
  "WS /lobby": "Matches players, and sends change notifications.",
  "WS /changes": "Sends change notifications.",
  "GET /invitations":
    "Returns the invitations whose IDs are in the parameter `ids`. It takes up to 20, separated by commas.",
  "POST /invitations": "Creates or changes an invitation.",
  "GET /daily/:game":
    "Returns the seed and the 25 best scores of a `day`, and the rank and streak of a `player`. Both query " +
    "parameters are optional.",
  "POST /daily/:game":
    "Replays and stores a run, and responds like the GET request. Takes `{ day, owner, account, log, signature }`. " +
    "Its errors include `WRONG_DAY`, `FORGED`, `ILLEGAL_MOVE`, `RUN_UNFINISHED`, `RUN_TOO_LONG` and `RULES_FAILED`.",
  "GET /daily/:game/:day/:owner": "Returns the player's best run of a day that has ended.",
  "POST /login/back": "Redirects a login provider's posted response into the URL fragment, where the web app reads it.",
  "PUT /files/:cid": "Forwards an upload to the file server.",
  "GET /files/:cid": "Returns a file from the file server.",
  "GET /files/:cid/servers": "Returns where a file is available, from the file server.",
  "GET /ipfs/:cid": "Returns a raw block from the file server. With `?gzip`, the response may be compressed.",
  "GET /torrents/:cid": "Returns a torrent from the file server.",
  "GET /announce": "Returns the response of the file server's tracker.",
  "GET /grid": "Returns the claimed parcels from the file server, or else from its peers.",
  "GET /file-server": "Returns the file server's status.",
  "WS /nostr": "Connects to the Nostr relay.",
  "WS /live": "Connects to the referee.",
  "POST /rollup/seats": "Responds with 404 `NO_SEAT_LANE`, on a site that uses another operator's sequencer.",
  ...SERVICE_ROUTES,
};
