import { NAMES } from "../../../../protocol/abi/names";
import { SAVINGS_MODULE } from "../../../../protocol/abi/savingsModule";
import { shownName } from "../../../../protocol/api/shownName";
import type { IndexerApp } from "../../app";
import "./entities";
import { NAME_HANDLERS } from "./nameHandlers";
import { findName } from "./nameQueries";
import { NAME_ROUTES } from "./nameRoutes";
import { readSafeOwners } from "./safeOwners";
import { SAVINGS_DEADLINE_ROUTES } from "./savingsDeadlines";
import { SAVINGS_HANDLERS } from "./savingsHandlers";
import { SAVINGS_ROUTES } from "./savingsRoutes";
import { PEOPLE_MIGRATIONS } from "./tables";

export const PEOPLE_APP: IndexerApp = {
  name: "people",
  contracts: {
    Names: { abi: NAMES, handlers: NAME_HANDLERS },
    SavingsModule: { abi: SAVINGS_MODULE, handlers: SAVINGS_HANDLERS },
  },
  migrations: PEOPLE_MIGRATIONS,
  routes: [...SAVINGS_ROUTES, ...SAVINGS_DEADLINE_ROUTES, ...NAME_ROUTES],
  loops: [
    { failure: "failed to read Safe owners", step: (home, { store }, signal) => readSafeOwners(home, store, signal) },
  ],
  async search(indexer, text) {
    const { name = "", holder } = (await findName(indexer, text)) ?? {};
    return holder === undefined ? [] : [{ kind: "addresses", id: holder, label: `Account ${shownName(name)}` }];
  },
};
