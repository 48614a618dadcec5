import { FILES } from "../../../../protocol/abi/files";
import { WORLD, type WorldAbi } from "../../../../protocol/abi/world";
import type { IndexerApp, Naming } from "../../app";
import { ASSET_HANDLERS, FILES_HANDLERS, WORLD_HANDLERS } from "./worldHandlers";
import { WORLD_ROUTES } from "./worldRoutes";

export const WORLD_APP: IndexerApp = {
  name: "world",
  contracts: {
    World: {
      abi: WORLD,
      handlers: WORLD_HANDLERS,
      naming: { id: "item", itemId: "item" } satisfies Naming<WorldAbi>,
      observes: { GameAssets: ASSET_HANDLERS },
    },
    Files: { abi: FILES, handlers: FILES_HANDLERS },
  },
  routes: WORLD_ROUTES,
};
