import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { CodeCache } from "../../../../relayer/layer2/follower/codeCache";
import { Random } from "../../../support/random";

const CODES = [24_576, 1, 300, 24_576, 7].map((length) => new Random(length).bytes(length));

describe("CodeCache", () => {
  let directory: string;
  beforeEach(() => (directory = mkdtempSync(join(tmpdir(), "code-cache-"))));
  afterEach(() => rmSync(directory, { recursive: true }));

  function filled(place?: string): CodeCache {
    const cache = new CodeCache(place, 2);
    for (const [address, code] of CODES.entries()) cache.set(`${address}`, code);
    return cache;
  }

  it("returns every contract although only some fit in memory, and leaves no file behind", () => {
    const cache = filled(directory);
    for (const address of [0, 1, 2, 3, 4, 2, 0, 4, 1, 3]) {
      expect(Uint8Array.from(cache.get(`${address}`) ?? [])).to.deep.equal(CODES[address]);
    }
    expect([cache.get("unknown"), readdirSync(directory)]).to.deep.equal([undefined, []]);
  });

  it("drops the overflow if it has no directory, or cannot write to it", () => {
    for (const cache of [filled(), filled(join(directory, "missing"))]) {
      expect([cache.get("0"), cache.get("4")]).to.deep.equal([undefined, CODES[4]]);
    }
  });
});
