import { expect } from "chai";
import { namesWithSteps } from "../../../tools/names/upgradeSteps";
import { changelogWith } from "./exampleNames";

const entry = (title: string, name: string): string =>
  `## ${title}\n\nAbout \`introduction\`.\n\n### Upgrade from before\n\n- \`${name}\`\n\n### Changes\n\n- \`change\`\n\n`;

describe("namesWithSteps", () => {
  it("reads only the Upgrade sections of the entries that are newer than the release", () => {
    const changelog = [
      entry("Unreleased", "unreleased"),
      entry("3.10.0 - 2027-03-01", "newer"),
      entry("3.9.0 - 2027-02-02", "same"),
      entry("3.9.0-rc.1 - 2027-02-01", "candidate"),
      entry("2.11.0 - 2027-01-01", "older"),
      entry("Notes", "notes"),
    ].join("");
    expect([...namesWithSteps(changelog, "3.9.0")]).to.deep.equal(["unreleased", "newer"]);
  });

  it("reads a name that is wrapped over two lines", () => {
    const changelog = changelogWith("- Replace `send\r\n  --to`.");
    expect([...namesWithSteps(changelog, "3.0.0")]).to.deep.equal(["send --to"]);
  });

  it("ignores a comment, which users do not see", () => {
    const changelog = changelogWith("<!--\n`hidden`\n-->\n- `shown`");
    expect([...namesWithSteps(changelog, "3.0.0")]).to.deep.equal(["shown"]);
  });
});
