import { MUTUAL, type MutualAbi } from "../../../../protocol/abi/mutual";
import type { IndexerApp, Naming } from "../../app";
import { CLAIM_DEADLINE_ROUTE } from "./claimDeadlines";
import { COVER_HANDLERS } from "./coverHandlers";

export const COVER_APP: IndexerApp = {
  name: "cover",
  contracts: {
    Mutual: { abi: MUTUAL, handlers: COVER_HANDLERS, naming: { clubId: "club" } satisfies Naming<MutualAbi> },
  },
  subjectKinds: ["club", "clubmoney"],
  routes: [CLAIM_DEADLINE_ROUTE],
};
