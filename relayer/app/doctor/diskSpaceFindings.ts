import type { RelayerConfig } from "../../config/config";
import { FREE_UP_SPACE, dataDirectories, diskSpace } from "../checks/diskChecks";
import { fail, find, type Finding } from "./finding";

/** Checks the free disk space of all folders that this process writes to. */
export function diskSpaceFindings(config: RelayerConfig): Promise<Finding>[] {
  return dataDirectories(config).map((directory) =>
    find(directory.name, "has free disk space", FREE_UP_SPACE, async () => {
      const { isLow, summary } = await diskSpace(directory);
      return isLow ? fail(summary) : summary;
    }),
  );
}
