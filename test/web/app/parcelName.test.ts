import { expect } from "chai";
import { assetId } from "../../../protocol/game/assetId";
import type { Server } from "../../../sdk/site/server";
import { installApps, installedApps } from "../../../web/src/chain/webApps";
import { itemName } from "../../../web/src/chain/itemName";
import { EXPLORER } from "../../../web/src/features/world/explorer";
import { WORLD_APP } from "../../../web/src/features/world/webApp";

const PARCEL = assetId({ gameId: 1n, kind: "item", unique: true, bound: false, number: 1n, serial: 16n });
const HOME = { optional: { World: `0x${"11".repeat(20)}` } };

/** Returns a server that lists no games, and responds to every other request with `events`. */
const serverWith = (events: () => Response): Server => ({
  origin: "",
  fetcher: async (url) => (url === "/games" ? Response.json([]) : events()),
});

describe("Web app: itemName for land parcels", () => {
  let previous: ReturnType<typeof installedApps>;
  before(() => {
    previous = installedApps();
    installApps([{ ...WORLD_APP, explorer: async () => EXPLORER }]);
  });
  after(() => installApps(previous));

  it("returns a name with the parcel's coordinates", async () => {
    const server = serverWith(() => Response.json({ rows: [{ args: { x: "-2", y: "3" } }] }));
    expect(await itemName({ server, home: HOME }, PARCEL)).to.equal("Parcel -2, 3");
  });

  it("falls back to the parcel's serial number while the indexer is unavailable", async () => {
    const server = serverWith(() => Response.json({ error: "BUSY" }, { status: 503 }));
    expect(await itemName({ server, home: HOME }, PARCEL)).to.contain("16");
  });
});
