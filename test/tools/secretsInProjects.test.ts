import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { withTrialLock } from "../../deploy/trial/runningTrial";
import { trialPaths } from "../../deploy/trial/trialNetwork";
import { writeEnvironment } from "../../devnet/environmentFile";
import { initKey } from "../../relayer/app/init/initKey";
import { createBackup, type BackupPlan } from "../../runtime/backup/createBackup";
import { database, keepDataOutOfGit, plainFiles } from "../../runtime/backup/dataItems";
import { restoreBackup } from "../../runtime/backup/restoreBackup";
import { loadTokenSecret } from "../../runtime/http/tokens";
import { withSchemas } from "../../runtime/sql/checkDatabase";
import { openSqlite } from "../../runtime/sql/sqlite";
import { keyOf } from "../../sdk/command/studio";
import { secretsIn } from "../../tasks/game/secrets";
import { BACKUP } from "../support/backups";
import { exposedFiles, gitProject } from "../support/gitProject";
import { keepSecretsOutOfGit } from "../../runtime/backup/configuredSecrets";

/** The folders that the product writes to, which a user's project may already have. */
const FOLDERS = ["keys", "data", ".data", "backups"];

for (const hasFolders of [false, true]) {
  describe(`Secrets in a user's Git project that ${hasFolders ? "has folders of the same names" : "is empty"}`, () => {
    const ownFiles = hasFolders ? FOLDERS.map((folder) => `${folder}/own.txt`) : [];

    function newProject(): string {
      const project = gitProject();
      for (const file of ownFiles) {
        mkdirSync(join(project, file, ".."));
        writeFileSync(join(project, file), "");
      }
      return project;
    }

    function expectOnlyOwnFiles(project: string): void {
      expect(exposedFiles(project).filter((file) => !file.endsWith(".gitignore"))).to.have.members(ownFiles);
    }

    it("ignores the trial's key, password and lock", async () => {
      const project = newProject();
      await withTrialLock(trialPaths({ TRIAL_ROOT: project }), async () => {
        await initKey(project, "trial");
        expectOnlyOwnFiles(project);
      });
    });

    it("ignores a network's environment, game secrets, a token secret and a studio's key", async () => {
      const project = newProject();
      writeEnvironment(join(project, ".data/rehearsal"), { DEPLOYER_KEY: "secret" });
      await secretsIn(join(project, ".data/secrets/game.json")).keep("0x01", "0x02");
      loadTokenSecret(join(project, "keys/token-secret"));
      keyOf(project, () => undefined, true);
      expectOnlyOwnFiles(project);
    });

    it("ignores a configuration of any name and the secrets that it names, but not its deployment file", () => {
      const project = newProject();
      const files = { keystore: "one.json", passwordFile: "one.txt", tokenSecretFile: "token", deployment: "bsc.json" };
      mkdirSync(join(project, "servers"));
      for (const name of Object.values(files)) writeFileSync(join(project, "servers", name), "");
      writeFileSync(join(project, "servers/api.yml"), JSON.stringify({ signer: files }));
      keepSecretsOutOfGit(join(project, "servers/api.yml"));
      expect(exposedFiles(project)).to.have.members([...ownFiles, "servers/.gitignore", "servers/bsc.json"]);
    });

    it("ignores a program's open database", async () => {
      const project = newProject();
      const sqlite = join(project, "data/relayer.sqlite");
      keepDataOutOfGit(database({ sqlite }, withSchemas()));
      const engine = openSqlite(sqlite);
      expectOnlyOwnFiles(project);
      await engine.close();
    });

    it("ignores a backup and what is restored from it, and does not report its own rules as unused data", async () => {
      const source = gitProject();
      const config = join(source, "relayer.yaml");
      writeFileSync(config, "signer:\n  keystore: keys/signer.json\n");
      loadTokenSecret(join(source, "keys/signer.json"));
      loadTokenSecret(join(source, "data/secret"));
      const items = [plainFiles(join(source, "data/secret"))];
      const plan: BackupPlan = { program: "relayer", config, items, directory: join(source, "data"), notes: [] };

      const project = newProject();
      const backup = join(project, "backups/first.backup");
      const lines = await createBackup(plan, backup, BACKUP);
      await restoreBackup(backup, { ...BACKUP, program: "relayer", config: join(project, "relayer.yaml") });
      expect(lines.join()).to.not.contain(".gitignore");
      expectOnlyOwnFiles(project);
    });
  });
}
