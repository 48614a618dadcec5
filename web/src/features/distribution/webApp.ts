import type { WebApp } from "../../chain/webApps";

/** The initial distribution that an issuer declares for a token. */
export const DISTRIBUTION_APP: WebApp = {
  contract: "Distributions",
  explorer: async () => (await import("./explorer")).EXPLORER,
};
