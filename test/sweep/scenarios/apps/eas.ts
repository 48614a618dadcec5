import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { sha256 } from "ethers";
import { ethers } from "hardhat";
import { fileDeploymentStore } from "../../../../deploy/deploymentFile/deploymentFile";
import { attestedIn } from "../../../../protocol/apps/eas/eas";
import { SALTED_ENDING } from "../../../../protocol/apps/eas/saltedFile";
import { easScene, type EasScene } from "../../../support/scenes/easScene";
import type { Scenario } from "../../harness/scenario";
import { OTHER, SENDER, onHome, type HomeStage } from "../home";

/** Adds EAS to the deployment, with only the schema of notices, and writes a document. */
async function addEas(stage: HomeStage): Promise<{ readonly scene: EasScene; readonly file: string }> {
  const scene = await easScene(stage.deployment, ["notice"]);
  await fileDeploymentStore(stage.file).save(scene.deploymentFile);
  const file = join(stage.folder, "report.txt");
  writeFileSync(file, "Repaid on time");
  return { scene, file };
}

async function attestCredit(stage: HomeStage): Promise<{ readonly uid: string; readonly file: string }> {
  const { file } = await addEas(stage);
  const uid = await stage.run<string>("eas:credit", { subject: OTHER, file });
  return { uid, file: file + SALTED_ENDING };
}

/** Returns true if the attestation in the latest block has the hash of this file. */
async function isAttested({ eas, reader }: EasScene, file: string): Promise<boolean> {
  const uid = attestedIn(await ethers.provider.getLogs({ address: eas }), eas, SENDER);
  if (uid === undefined) return false;
  const attestation = await (await reader()).attestation(uid);
  return attestation?.document === sha256(readFileSync(file));
}

/** Each run chooses its own salt, so the sweep compares the saved copy with the attestation instead. */
function salting(command: string): Scenario {
  let added: Awaited<ReturnType<typeof addEas>>;
  return onHome(command, {
    async args(stage) {
      added = await addEas(stage);
      return { subject: OTHER, file: added.file };
    },
    hooks: {
      normalizeFile: (_name, text) => text.replace(/^salt 0x\w+/, "salt"),
      effects: async () => [`the copy is attested: ${await isAttested(added.scene, added.file + SALTED_ENDING)}`],
    },
  });
}

export const ATTESTING_CREDIT = salting("eas:credit");

export const EAS_TASKS: readonly Scenario[] = [
  onHome("eas:schemas", { args: (stage) => addEas(stage).then(() => ({})) }),
  onHome("eas:trace", { args: (stage) => addEas(stage).then(({ file }) => ({ lot: "TEA-7", text: "Picked", file })) }),
  onHome("eas:notice", { args: (stage) => addEas(stage).then(({ file }) => ({ text: "Recall", file })) }),
  ATTESTING_CREDIT,
  salting("eas:identity"),
  onHome("eas:consent", { args: async (stage) => ({ ...(await attestCredit(stage)), from: OTHER }) }),
  onHome("eas:revoke", { args: async (stage) => ({ uid: (await attestCredit(stage)).uid }) }),
];
