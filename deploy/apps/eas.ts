import { EAS } from "../../protocol/abi/eas";
import type { Application, ExternalParameters } from "../application";

const KEY = "EAS";
const DESCRIPTION = "attestation service (EAS or BAS)";

/** Attestations in an existing Ethereum Attestation Service (EAS) or its BSC fork, BAS. */
export const EAS_APP = {
  name: "eas",
  keys: [KEY],
  requiredKey: () => KEY,
  read: (read): ExternalParameters => ({ address: read.address(KEY, `the address of the ${DESCRIPTION}`) }),
  contracts: {},
  external: {
    name: "EAS",
    key: KEY,
    description: DESCRIPTION,
    views: () => [EAS.encodeFunctionData("getSchemaRegistry")],
  },
} as const satisfies Application<ExternalParameters>;
