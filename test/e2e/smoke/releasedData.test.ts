import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import type { FollowerEvent } from "../../../relayer/layer2/follower/followerEvents";
import { changeSettings } from "../../../tools/fixture/configFiles";
import { ARCHIVED, FIRST_RELAYER } from "../../../tools/fixture/fixtureFormat";
import { PROGRAMS, configOf, runProgram } from "../../../tools/fixture/programs";
import { releasedFixtures } from "../../support/released/fixtures";
import { itContinues } from "../../support/released/pendingWork";
import { ReleasedNetwork } from "../../support/released/releasedNetwork";
import { runVerifyState } from "../../support/released/verifyState";

/** Replaces the directories of the site and the first relayer with their backups. */
async function restoreBackups(directory: string): Promise<void> {
  const password = ["--password-file", join(directory, ARCHIVED.backupPassword)];
  for (const name of PROGRAMS) {
    rmSync(join(directory, name), { recursive: true });
    await runProgram(directory, name, ["restore", join(directory, ARCHIVED.backupOf(name)), ...password]);
  }
  changeSettings(configOf(directory, "site"), { "sequencer.takeOver": true });
}

/**
 * Returns the saved states and snapshots that the first relayer could not start from. It would rebuild its layer 2 state
 * from other sources, so no other test would notice.
 */
async function rejectedSources(network: ReleasedNetwork): Promise<readonly string[]> {
  const eventsOf = (kind: FollowerEvent["kind"]): readonly string[] =>
    network.logOf(FIRST_RELAYER).filter((line) => line.includes(`"kind":"${kind}"`));
  await network.until("the relayer follows layer 2", () => eventsOf("certificate_signed").length > 0);
  return eventsOf("snapshot_rejected").map((line) => (JSON.parse(line) as { readonly source: string }).source);
}

for (const fixture of releasedFixtures()) {
  describe(`A network of ${fixture.version}, upgraded in place`, () => {
    const network = new ReleasedNetwork(fixture);
    before(() => network.start({ relayers: [FIRST_RELAYER, "operator-2", "operator-3"] }));
    after(() => network.stop());

    itContinues(network);

    it("follows layer 2 from the relayer's saved state", async () => {
      // Snapshots that are no newer than the saved state are rejected too, whether they are files or come from peers.
      for (const source of await rejectedSources(network)) expect(source).to.match(/\.snapshot$|^http:/);
    });

    for (const chain of ["home", "remote"] as const) {
      it(`passes verify:state on the ${chain} chain`, async () => {
        const { code, output } = await runVerifyState(network, chain);
        expect(code, output).to.equal(0);
      });
    }
  });

  describe(`A network of ${fixture.version}, restored from its backups`, () => {
    const network = new ReleasedNetwork(fixture);
    before(() => network.start({ relayers: [FIRST_RELAYER, "operator-2", "operator-4"], prepare: restoreBackups }));
    after(() => network.stop());

    itContinues(network);

    it("follows layer 2 from the relayer's snapshot", async () => {
      expect(readdirSync(join(network.directory, FIRST_RELAYER, "data/snapshots"))).not.to.be.empty;
      expect(await rejectedSources(network)).to.be.empty;
    });
  });
}
