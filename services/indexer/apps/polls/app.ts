import { POLLS } from "../../../../protocol/abi/polls";
import type { IndexerApp } from "../../app";
import { POLL_HANDLERS } from "./pollHandlers";
import { POLL_ROUTES } from "./pollRoutes";

export const POLLS_APP: IndexerApp = {
  name: "polls",
  contracts: { Polls: { abi: POLLS, handlers: POLL_HANDLERS } },
  routes: POLL_ROUTES,
};
