import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { fileDeploymentStore } from "../../deploy/deploymentFile/deploymentFile";
import { ATTESTATION_KINDS } from "../../protocol/apps/eas/attestations";
import { buyName } from "../support/scenes/buyName";
import { easScene, type EasScene } from "../support/scenes/easScene";
import { temporaryFolder } from "../support/temporaryFolder";
import { afresh, recordingSay, errorMessageOf, run, running, type TasksFixture } from "./support";

describe("eas:* tasks (attestations)", () => {
  let fixture: TasksFixture;
  let scene: EasScene;
  let file: string;
  const ask = (from: string, name: string, args: object) => run<string>(fixture.file, `eas:${name}`, { from, ...args });
  const show = async (args: object): Promise<string> =>
    (await recordingSay(() => run<object>(fixture.file, "eas:show", { ...args, quiet: false }))).lines.join("\n");

  beforeEach(async () => {
    fixture = await afresh(running);
    scene = await easScene(fixture.deployment, ["notice"]);
    await fileDeploymentStore(fixture.file).save(scene.deploymentFile);
    file = join(temporaryFolder("records-"), "report.txt");
    writeFileSync(file, "Repaid on time");
  });

  it("report that the eas application is not deployed if the deployment file lacks it", async () => {
    await fileDeploymentStore(fixture.file).save(fixture.deployment.deploymentFile);
    expect(await errorMessageOf(ask(scene.farm, "schemas", {}))).to.contain("eas application is not deployed");
  });

  it("register only missing schemas, and tolerate another account registering one at the same time", async () => {
    const reader = await scene.reader();
    await reader.register("trace", async ({ to, data }) => {
      for (const from of [scene.stranger, scene.farm]) await scene.send(from, data, to);
    });
    await ask(scene.farm, "schemas", {});
    const sent: unknown[] = [];
    for (const kind of ATTESTATION_KINDS) await reader.register(kind, async (call) => sent.push(call));
    expect(sent).to.deep.equal([]);
  });

  it("let only the designated next attester extend a product's trace, publish an irrevocable notice, and verify a file's hash", async () => {
    const { farm, mill, stranger } = scene;
    await buyName(fixture.deployment, "miller", mill);
    expect(await errorMessageOf(ask(farm, "trace", { lot: " ", text: "Picked" }))).to.contain("--lot");
    const after = await ask(farm, "trace", { lot: "TEA-7", text: "Picked", next: "miller", file });
    expect(await errorMessageOf(ask(stranger, "trace", { after, text: "Taken" }))).to.contain(`names ${mill}`);
    const uid = await ask(mill, "trace", { after, text: "Packed" });
    expect(await show({ uid, file }))
      .to.match(/Picked.*Packed.*add --site/s)
      .and.contain(`file of ${after}`);
    expect(await errorMessageOf(show({ uid, file: __filename }))).to.contain("none of these attestations");
    const notice = await ask(farm, "notice", { text: "Recall", file, validFrom: "2999-01-31T12:00:00Z" });
    expect(await show({ uid: notice, file })).to.contain("applies: 2999-01-31T12");
    expect(await errorMessageOf(ask(farm, "revoke", { uid: notice }))).to.contain("cannot be revoked");
  });

  it("show a credit attestation only with its subject's consent, and revoke the attestation or the consent", async () => {
    const { farm, shop } = scene;
    const copy = `${file}.salted`;
    const uid = await ask(farm, "credit", { subject: shop, file });
    expect(await errorMessageOf(ask(farm, "identity", { subject: shop, file }))).to.contain("move it away");
    expect(await errorMessageOf(show({ uid }))).to.contain("no consent");
    expect(await errorMessageOf(ask(farm, "consent", { uid, file: copy }))).to.contain(
      "not a credit or identity attestation about",
    );
    expect(await errorMessageOf(ask(shop, "consent", { uid, file }))).to.contain(
      "does not match the attestation's hash",
    );
    expect(await errorMessageOf(ask(shop, "consent", { uid, file: copy, until: "1000000000" }))).to.contain("--until");
    const consent = await ask(shop, "consent", { uid, file: copy });
    expect(await show({ uid: consent, file: copy })).to.contain(`file of ${uid}`);
    expect(await errorMessageOf(ask(shop, "revoke", { uid }))).to.contain(`only ${farm}`);
    await ask(farm, "revoke", { uid });
    expect(await errorMessageOf(show({ uid: consent, file: copy }))).to.contain("revoked or expired");
    await ask(shop, "revoke", { uid: consent });
    expect(await errorMessageOf(show({ uid: consent }))).to.contain("no consent");
  });
});
