import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { expect } from "chai";
import { licencesOf } from "../../../tools/build/licences";

describe("licencesOf (third-party license file of the web app)", () => {
  it("includes the full license text of each bundled package once, including nested dependencies", () => {
    const inner = "node_modules/nostr-tools/node_modules/@noble/hashes";
    const files = ["web/src/main.ts", "node_modules/preact/a.js", "node_modules/preact/hooks/b.js", `${inner}/c.js`];
    const text = licencesOf(files.map((file) => resolve(file)));
    expect(text.match(/^\S+(?= [\d.]+ \(MIT\)$)/gm)).to.deep.equal(["cos-gamenet", "@noble/hashes", "preact"]);
    expect(text).to.contain(readFileSync("node_modules/preact/LICENSE", "utf8").trim());
  });

  it("quotes the license from the README of a package that has no license file", () => {
    const text = licencesOf([resolve("node_modules/pg-types/index.js")]);
    const [, notice] = text.split("\npg-types ");
    expect(notice).to.contain("Copyright (c) 2014 Brian M. Carlson").and.contain("Permission is hereby granted");
  });

  it("names the author of a package that has no license text, and invents no copyright notice", () => {
    const text = licencesOf([resolve("node_modules/http_ece/ece.js")]);
    const [, notice] = text.split("\nhttp_ece ");
    expect(notice).to.contain("(MIT)").and.contain("Martin Thomson").and.not.contain("Copyright");
  });
});
