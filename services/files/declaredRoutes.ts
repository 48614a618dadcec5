import { SERVICE_ROUTES, type Routes } from "../../runtime/declared/routes";

/** The file server's routes. See docs/specification/services/files.md#http-api. */
export const FILES_ROUTES: Routes = {
  "PUT /files/:cid":
    "Stores the body, and returns `{ stored }`. Its errors include `NOT_NAMED`, `OVER_PLEDGE`, `BLOCKED`, " +
    "`WRONG_BYTES` and `FULL`.",
  "GET /files/:cid": "Returns the file or a byte range, as a download.",
  "GET /files/:cid/servers": "Returns where the file is available, as `{ isHere, peers, magnet }`.",
  "GET /ipfs/:cid": "Returns one raw block, as a trustless IPFS gateway does.",
  "GET /torrents/:cid": "Returns a torrent, with this server as a web seed.",
  "GET /announce": "Responds as a BitTorrent tracker.",
  "GET /grid":
    "Returns the claimed parcels in a square of the map. Takes its center as `x` and `y`, and a `radius` of up to " +
    "15.",
  "GET /games": "Returns the listed games.",
  "GET /games/:game": "Returns any game whose files are here, with its bytecode.",
  "GET /file-server": "Returns the peers, the denylist and the progress of replication.",
  ...SERVICE_ROUTES,
};
