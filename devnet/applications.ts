import { seedClub } from "./apps/cover/seedClub";
import { seedDistribution } from "./apps/distribution/seedDistribution";
import { createEas } from "./apps/eas/createEas";
import { seedAttestations } from "./apps/eas/seedAttestations";
import { fundGrants } from "./apps/governance/fundGrants";
import { seedGovernance } from "./apps/governance/seedGovernance";
import { linkItems, remoteItemParameters } from "./apps/items/linkItems";
import { seedItems } from "./apps/items/seedItems";
import { seedMining } from "./apps/mining/seedMining";
import { DOMAIN, giveDomain } from "./apps/people/giveDomain";
import { createSwapRouter } from "./apps/swap/createSwapRouter";
import { seedPools } from "./apps/swap/seedPools";
import { seedTown } from "./apps/world/seedTown";
import type { LocalApplication } from "./seeding";

/** The optional applications that `npm start` deploys, in the order in which they are seeded with example data. */
export const LOCAL_APPLICATIONS: readonly LocalApplication[] = [
  { name: "world", seed: seedTown, isConcurrent: true },
  { name: "people", sponsorSettings: { domain: DOMAIN }, seed: giveDomain, isConcurrent: true },
  { name: "governance", beforeHandover: (_, home) => fundGrants(home), seed: seedGovernance, isConcurrent: true },
  { name: "polls" },
  { name: "echo" },
  {
    name: "swap",
    homeParameters: async (signer) => ({ swap: { address: await createSwapRouter(signer) } }),
    seed: seedPools,
  },
  { name: "distribution", seed: seedDistribution },
  { name: "cover", seed: seedClub },
  {
    name: "eas",
    homeParameters: async (signer) => ({ eas: { address: await createEas(signer) } }),
    seed: seedAttestations,
  },
  { name: "mining", seed: seedMining },
  // This comes last, because its seed waits for the whole town.
  { name: "items", remoteParameters: remoteItemParameters, beforeHandover: linkItems, seed: seedItems },
];
