import { distributionSchema } from "../../../../protocol/apps/distribution/distributionApi";
import { PARAMETER, route, type Route } from "../../route";

export const DISTRIBUTION_ROUTES: readonly Route[] = [
  route({
    path: "/tokens/:chainId/:address/distribution",
    summary: "Get a token's initial allocations on its origin chain, and their locks",
    cost: "stored",
    input: { chainId: PARAMETER.whole, address: PARAMETER.address },
    output: distributionSchema,
    async handler({ store }, query) {
      const known = await store.entity("distribution", `${query.chainId}:${query.address}`);
      return { state: known?.state ?? "none", allocations: known?.state === "filled" ? known.allocations : [] };
    },
  }),
];
