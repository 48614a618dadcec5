import { readFileSync, readdirSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { OutputCache } from "../../../tools/compiler/outputCache";
import { temporaryFolder } from "../../support/temporaryFolder";

describe("OutputCache (Solidity compiler cache)", () => {
  let folder: string;
  let cache: OutputCache;
  beforeEach(() => {
    folder = temporaryFolder("solc-");
    cache = new OutputCache(folder, "0.8.30");
    cache.write("input", "output");
  });
  const onlyFile = (): string => join(folder, readdirSync(folder).join());

  it("returns an output only for the same input and compiler version", () => {
    expect(new OutputCache(folder, "0.8.30").read("input")).to.equal("output");
    expect(cache.read("input ")).to.equal(undefined);
    expect(new OutputCache(folder, "0.8.31").read("input")).to.equal(undefined);
  });

  it("ignores an entry that is truncated or has a changed byte", () => {
    const bytes = readFileSync(onlyFile());
    for (const damaged of [bytes.subarray(0, -1), bytes.map((byte, at) => (at === 12 ? byte ^ 1 : byte))]) {
      writeFileSync(onlyFile(), damaged);
      expect(cache.read("input")).to.equal(undefined);
    }
  });

  it("deletes the least recently used entry when it is full", () => {
    utimesSync(onlyFile(), 0, 0);
    for (let index = 0; index < 48; index++) cache.write(`input ${index}`, "output");
    expect(readdirSync(folder)).to.have.lengthOf(48);
    expect(cache.read("input")).to.equal(undefined);
  });

  it("does not throw if its folder is not writable", () => {
    const unusable = new OutputCache(onlyFile(), "0.8.30");
    unusable.write("input", "output");
    expect(unusable.read("input")).to.equal(undefined);
  });
});
