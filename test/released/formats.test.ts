import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect } from "chai";
import { DEFAULT_SQLITE } from "../../relayer/config/configSchema";
import { REPLICA_FILES } from "../../relayer/layer2/replica/replicaDatabase";
import { QUEUE_FILE } from "../../services/indexer/indexerConfig";
import { SITE_FILES, SQLITE_FILES } from "../../services/supervisor/siteConfig";
import { FORMAT_READERS, plain } from "../support/released/formatReaders";
import { pinnedByRelease } from "../support/released/pinned";
import { temporaryFolder } from "../support/temporaryFolder";

interface Sample {
  /** The files that the release wrote, in base64, so that no checkout converts their line ends. */
  readonly files: Readonly<Record<string, string>>;
  /** What the release read from them. */
  readonly content: unknown;
}

function folderWith(files: Sample["files"]): string {
  const folder = temporaryFolder("released-");
  for (const [name, bytes] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), bytes, "base64");
  }
  return folder;
}

describe("Released file formats", () => {
  for (const [release, samples] of pinnedByRelease<Record<string, Sample>>("formats.json")) {
    const why =
      `Users have such data from ${release}, so its file names, tags and fields must keep their meaning. Restore ` +
      "them. Give a new format a higher version, and keep reading this one";

    for (const [name, { files, content }] of Object.entries(samples)) {
      it(`reads ${name} that ${release} wrote`, async () => {
        const reading = Promise.resolve(folderWith(files)).then(FORMAT_READERS[name]);
        expect(await reading.then(plain, String), why).to.deep.equal(content);
      });
    }
  }

  for (const [release, released] of pinnedByRelease<Record<string, string>>("fileNames.json")) {
    it(`opens its databases under the names that ${release} gave them`, () => {
      const current = { ...SITE_FILES, ...SQLITE_FILES, ...REPLICA_FILES, relayer: DEFAULT_SQLITE, queue: QUEUE_FILE };
      const why = `A program would ignore the data of ${release} and start empty. Restore the name`;
      expect(current, why).to.include(released);
    });
  }
});
