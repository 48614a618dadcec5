import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { CodeCache } from "../../../../relayer/layer2/follower/codeCache";
import { WasmEvm, type AnalyzedCode } from "../../../../sdk/rules/engine/wasmEvm";
import { assemble } from "../../../support/assemble";
import { Random } from "../../../support/random";

/** Each image is longer than its code, as those of the EVM are. */
const IMAGES = [27_712, 66, 402, 27_711, 72].map((length) => new Random(length).bytes(length));
const codeLengthOf = (image: Uint8Array): number => image.length - 65;

function expectImage(code: AnalyzedCode | undefined, expected: Uint8Array): void {
  const image = new Uint8Array(expected.length);
  code?.readInto(image);
  expect(code?.length).to.equal(codeLengthOf(expected));
  expect(Buffer.compare(image, expected)).to.equal(0);
}

describe("CodeCache: the bytecode of games' rules contracts", () => {
  let directory: string;
  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), "code-cache-"));
  });
  afterEach(() => rmSync(directory, { recursive: true }));

  function filled(place?: string): CodeCache {
    const cache = new CodeCache(place, 2);
    for (const [address, image] of IMAGES.entries()) cache.set(`${address}`, codeLengthOf(image), image);
    return cache;
  }

  it("returns every contract's code although only some fit in memory, and leaves no file behind", () => {
    const cache = filled(directory);
    for (const address of [0, 1, 2, 3, 4, 2, 0, 4, 1, 3]) {
      expectImage(cache.get(`${address}`), IMAGES[address]!);
    }
    expect([cache.get("unknown"), readdirSync(directory)]).to.deep.equal([undefined, []]);
  });

  it("drops the entries that do not fit in memory if it has no writable directory", () => {
    for (const cache of [filled(), filled(join(directory, "missing"))]) {
      expect(cache.get("0")).to.equal(undefined);
      expectImage(cache.get("4"), IMAGES[4]!);
    }
  });

  it("returns runnable code from memory or disk after the EVM has reused that code's memory slot", async () => {
    const evm = await WasmEvm.create();
    const cache = new CodeCache(directory, 8);
    const numbers = Array.from({ length: 45 }, (_, number) => number);
    for (const number of numbers) {
      const code = assemble(`${"JUMPDEST ".repeat(number)} CODESIZE PUSH0 MSTORE8 0x01 PUSH0 RETURN`);
      cache.set(`${number}`, code.length, evm.imageOf(code));
    }
    for (const number of [...numbers, ...numbers.toReversed()]) {
      const { output } = evm.run(cache.get(`${number}`)!, new Uint8Array(), 1_000);
      expect(output).to.deep.equal(Uint8Array.of(number + 7));
    }
  });
});
