import { expect } from "chai";
import { formatList, parseList } from "../../../tools/names/nameList";
import { namesOf, required } from "./exampleNames";

describe("List of public names", () => {
  it("reads back every form of name that it writes, also from wrapped lines", () => {
    const flags = Array.from({ length: 40 }, (_, index) => `qcp:send --flag-${index}`);
    const alerts = Array.from({ length: 40 }, (_, index) => `Alert${index}`);
    const names = namesOf(
      "qcp:send",
      ...flags,
      ...alerts,
      { ...required("qcp:send <id>"), position: 2 },
      required("MULTISIG"),
      "npm run test:e2e",
      "a.yaml",
      required("a.yaml chains"),
      "a.yaml chains[].mode",
      "a.yaml chains[].mode=fast",
      required("a.yaml chains[].name"),
      "web GET /games/*",
      "web GET /games/* ?newest",
      "web GET /games/*[].id",
    );
    const list = { release: "3.0.0", names };
    expect(parseList(formatList(list))).to.deep.equal(list);
  });

  it("rejects a list without a release, or with names outside a section", () => {
    expect(() => parseList("")).to.throw("release");
    expect(() => parseList("release 3.0.0\nsend: --to\n")).to.throw("send: --to");
  });
});
