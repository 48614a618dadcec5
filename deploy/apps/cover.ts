import type { Mutual } from "../../typechain-types";
import type { Application, NoParameters } from "../application";
import { typechain } from "../contractTable";

/** Mutual cover: clubs whose members share each other's losses. */
export const COVER_APP = {
  name: "cover",
  keys: [],
  read: (): NoParameters => ({}),
  contracts: {
    Mutual: {
      source: "contracts/apps/cover/Mutual.sol",
      type: typechain<Mutual>(),
      property: "mutual",
      args: () => [],
    },
  },
} as const satisfies Application<NoParameters>;
