import type { ShownNames } from "../../../../../protocol/apps/people/namesApi";
import { shownName } from "../../../../../protocol/api/shownName";
import { ask } from "../../../../../sdk/site/server";
import type { NameService } from "../../../chain/webApps";

export const NAME_SERVICE: NameService = {
  href: "/market/names",
  format: shownName,
  namesOf: (server, accounts) => ask<ShownNames>(server, `/api/names?accounts=${accounts.join()}`),
  loadResolver: async () => (await import("./names")).NAME_RESOLVER,
  loadFreeNames: async () => (await import("./takeName")).FREE_NAMES,
};
