import { join } from "node:path";
import type { HardhatUserConfig } from "hardhat/types";
import { BUILD_FOLDER } from "../runtime/installation";
import { productNetworks } from "../tasks/network/productNetworks";

// The Hardhat configuration with which the command runs a task.

/** The command never compiles, so it must not find a build in the working directory, which could be stale. */
const NO_BUILD = join(BUILD_FOLDER, "no-build");

const config: HardhatUserConfig = {
  networks: productNetworks(process.env),
  paths: { root: process.cwd(), artifacts: NO_BUILD, cache: NO_BUILD },
};

export default config;
