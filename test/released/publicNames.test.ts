import { expect } from "chai";
import { version } from "../../package.json";
import { checkNames, readList } from "../../tools/names/committedList";
import { LONG_TIMEOUT_MS } from "../../tools/testWorkers";

describe("Released public names", () => {
  it("are in the product as they were released, unless the changelog gives the upgrade step", () => {
    checkNames();
  }).timeout(LONG_TIMEOUT_MS);

  it("are recorded for the version in package.json", () => {
    expect(readList().release, "Run `npm run snapshot -- names` for the new version").to.equal(version);
  });
});
