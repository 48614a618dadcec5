import type { IndexedDistribution } from "../../../../protocol/apps/distribution/distributionApi";

declare module "../../entities" {
  interface Entities {
    /**
     * A token's declared distribution, keyed by chain ID and token address. Its state is `none` until the token exists.
     * `matched` counts the allocations that the token's constructor has issued.
     */
    distribution: IndexedDistribution & { readonly matched: number };
  }
}
