import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { withChannel } from "../../tools/fixture/channel";
import { releasedFixtures, unpack } from "../support/released/fixtures";
import { expectSchemaOfNew } from "../support/released/schemas";
import { temporaryFolder } from "../support/temporaryFolder";

for (const fixture of releasedFixtures()) {
  describe(`The stores of ${fixture.version}`, () => {
    let directory: string;
    before(() => {
      directory = unpack(fixture);
    });

    it("have the same schemas as new SQLite databases once they are migrated", async () => {
      const databases = readdirSync(directory, { recursive: true, encoding: "utf8" })
        .map((name) => join(directory, name))
        .filter((path) => path.endsWith(".sqlite") && statSync(path).size > 0);
      expect(databases).not.to.be.empty;
      for (const sqlite of databases) {
        await expectSchemaOfNew({ sqlite }, { sqlite: join(temporaryFolder("new-"), "new.sqlite") });
      }
    });

    it("let the participants of a state channel finish their round", () =>
      withChannel(directory, async ([first, second]) => {
        const { version, lastMove, balances } = fixture.channel;
        expect([first.state.version, second.state.version]).to.deep.equal([BigInt(version), BigInt(version)]);
        await first.play(lastMove);
        await first.settle();
        expect(first.state.balances.map(String)).to.deep.equal(balances);
      }));
  });
}
