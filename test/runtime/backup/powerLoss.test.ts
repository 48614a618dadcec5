import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createBackup, type BackupPlan } from "../../../runtime/backup/createBackup";
import { plainFiles } from "../../../runtime/backup/dataItems";
import { checkBackup, restoreBackup } from "../../../runtime/backup/restoreBackup";
import { RESTORE_MARKER, restorePoint } from "../../../runtime/backup/restoreMarker";
import { replaceFile } from "../../../sdk/store/fileSystem";
import { BACKUP, backUp, filesIn } from "../../support/backups";
import {
  expectToSurvivePowerLoss,
  expectToSurvivePowerLossAfterCrash,
  type PowerLossScenario,
} from "../../support/powerLoss";
import { temporaryFolder } from "../../support/temporaryFolder";

const FILES = { "relayer.yaml": "send: false\n", "data/signatures": "the signatures" };

function planBackup(): BackupPlan {
  const folder = temporaryFolder("installed-");
  mkdirSync(join(folder, "data"));
  for (const [name, content] of Object.entries(FILES)) writeFileSync(join(folder, name), content);
  const items = [plainFiles(join(folder, "data"))];
  return { program: "relayer", config: join(folder, "relayer.yaml"), items, notes: [] };
}

const restoreOptions = (root: string) =>
  ({ ...BACKUP, program: "relayer", config: join(root, "new/relayer.yaml") }) as const;

describe("Backup and restore: power loss", () => {
  it("leaves a complete backup once the command has finished, and never an incomplete one", () =>
    expectToSurvivePowerLoss({
      initial: false,
      async run(disk) {
        const path = join(disk.root, "backups/test.backup");
        await disk.change(true, () => createBackup(planBackup(), path, { ...BACKUP, fs: disk }));
      },
      async recover(root) {
        const path = join(root, "backups/test.backup");
        if (!existsSync(path)) return false;
        await checkBackup(path, restoreOptions(root));
        return true;
      },
    }));

  it("writes the configuration file only once all other files are restored, even if the restore was killed and repeated", async () => {
    const backup = await backUp(planBackup());
    const scenario: PowerLossScenario<Record<string, string> | undefined> = {
      initial: undefined,
      async run(disk) {
        await disk.change(FILES, () => restoreBackup(backup, { ...restoreOptions(disk.root), fs: disk }));
      },
      async recover(root) {
        if (!existsSync(restoreOptions(root).config)) return undefined;
        const files = Object.entries(filesIn(join(root, "new")));
        // Git's rules are not a part of the backup, and are not written through the simulated disk.
        return Object.fromEntries(files.filter(([name]) => !name.endsWith(".restoring") && name !== ".gitignore"));
      },
    };
    await expectToSurvivePowerLoss(scenario);
    await expectToSurvivePowerLossAfterCrash(scenario, scenario.run);
  });

  it("keeps a service's record of the point at which it resumed after a restore", () =>
    expectToSurvivePowerLoss<bigint | undefined>({
      initial: undefined,
      async run(disk) {
        const marker = join(disk.root, RESTORE_MARKER);
        // A restore leaves an empty marker, for which the recovery below chooses a later point.
        await disk.change(99n, () => replaceFile(disk, marker, ""));
        await disk.change(12n, () => restorePoint(marker, async () => 12n, disk));
      },
      recover: (root) => restorePoint(join(root, RESTORE_MARKER), async () => 99n),
    }));
});
