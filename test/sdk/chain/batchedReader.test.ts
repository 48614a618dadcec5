import { setCode } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { hexlify, toBeHex } from "ethers";
import { ethers } from "hardhat";
import { batchedReader } from "../../../sdk/chain/batchedReader";
import type { ChainReader } from "../../../sdk/chain/boundContract";
import { assemble } from "../../support/assemble";

const ECHO = toBeHex(0xe0e0e1, 20);
const REVERTING = toBeHex(0xe0e0e2, 20);
const WRITING = toBeHex(0xe0e0e3, 20);
const VERBOSE = toBeHex(0xe0e0e4, 20);
const CODES = {
  [ECHO]: "CALLDATASIZE PUSH0 PUSH0 CALLDATACOPY CALLDATASIZE PUSH0 RETURN",
  [REVERTING]: "0x04 PUSH0 REVERT",
  [WRITING]: "0x01 PUSH0 SSTORE 0x01 PUSH0 RETURN",
  // It returns as many bytes as its first word says.
  [VERBOSE]: "PUSH0 CALLDATALOAD PUSH0 RETURN",
};

describe("batchedReader", () => {
  let requests: number;
  const counting: ChainReader = {
    call(request) {
      requests += 1;
      return ethers.provider.call(request);
    },
  };
  const outcomes = (reader: ChainReader, calls: readonly { to: string; data: string }[]) =>
    Promise.all(calls.map((call) => reader.call(call).catch((error: Error) => error.message)));
  const echoes = (count: number) =>
    Array.from({ length: count }, (_, at) => ({ to: ECHO, data: hexlify(new Uint8Array(at % 70).fill(at % 256)) }));

  beforeEach(async () => {
    requests = 0;
    for (const [address, source] of Object.entries(CODES)) await setCode(address, hexlify(assemble(source)));
  });

  it("returns the results of 1,000 reads in at most five requests", async () => {
    const calls = echoes(1_000);
    expect(await outcomes(batchedReader(counting), calls)).to.deep.equal(calls.map(({ data }) => data));
    expect(requests).to.be.at.most(5);
  });

  it("gives each call the outcome that it has on its own, if it reverts, writes or returns much", async () => {
    const sizes = [24_544, 24_545, 9_000, 9_000, 9_000, 40_000].map((size) => ({
      to: VERBOSE,
      data: toBeHex(size, 32),
    }));
    const odd = [REVERTING, WRITING, toBeHex(0xe0e0e5, 20)].map((to) => ({ to, data: "0x01" }));
    const calls = [...sizes, ...odd, { to: ECHO, data: `0x${"ef".repeat(30_000)}` }].flatMap((call) => [
      call,
      ...echoes(4),
    ]);
    expect(await outcomes(batchedReader(counting), calls)).to.deep.equal(await outcomes(ethers.provider, calls));
  });

  it("makes the calls one by one if the endpoint refuses a call without an address", async () => {
    const strict: ChainReader = {
      call: (request) => (request.to ? counting.call(request) : Promise.reject(new Error("no"))),
    };
    const calls = echoes(9);
    expect(await outcomes(batchedReader(strict), calls)).to.deep.equal(calls.map(({ data }) => data));
  });

  it("rejects all waiting reads if a request fails, and then works again", async () => {
    let isDown = true;
    const reader = batchedReader({
      call: (request) => (isDown ? Promise.reject(new Error("down")) : counting.call(request)),
    });
    expect(new Set(await outcomes(reader, echoes(1_000)))).to.deep.equal(new Set(["down"]));
    isDown = false;
    expect(await outcomes(reader, echoes(5)))
      .to.have.length(5)
      .and.not.include("down");
  });
});
