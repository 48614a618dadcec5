import { join } from "node:path";
import { BUILD_FOLDER } from "../../runtime/installation";
import type * as Targets from "../build/targets.cjs";

// Takes the place of `tools/build/targets.cjs` in the npm package, where everything has already been built.

export const ensureBuilt: typeof Targets.ensureBuilt = async (name) =>
  join(BUILD_FOLDER, name === "web" ? name : "bin");

export const webAppForLocalhost: typeof Targets.webAppForLocalhost = () => ensureBuilt("web");

export const builtProgram: typeof Targets.builtProgram = async (name) => join(BUILD_FOLDER, "bin", `${name}.js`);
