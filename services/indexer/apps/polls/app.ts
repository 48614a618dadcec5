import { POLLS } from "../../../../protocol/abi/polls";
import type { IndexerApp } from "../../app";
import "./entities";
import { POLL_HANDLERS } from "./pollHandlers";
import { POLL_ROUTES } from "./pollRoutes";
import { POLLS_MIGRATIONS } from "./tables";

export const POLLS_APP: IndexerApp = {
  name: "polls",
  contracts: { Polls: { abi: POLLS, handlers: POLL_HANDLERS } },
  migrations: POLLS_MIGRATIONS,
  routes: POLL_ROUTES,
};
