import type { Echo } from "../../typechain-types";
import type { Application, NoParameters } from "../application";
import { typechain } from "../contractTable";

/** A recipient that emits the cross-chain messages that it receives, for trying out a lane with `qcp:echo`. */
export const ECHO_APP = {
  name: "echo",
  supportsRemoteChains: true,
  keys: [],
  read: (): NoParameters => ({}),
  contracts: {
    Echo: {
      source: "contracts/apps/echo/Echo.sol",
      type: typechain<Echo>(),
      args: ({ Gateway }) => [Gateway],
    },
  },
} as const satisfies Application<NoParameters>;
