import { expect } from "chai";
import { requestKind } from "../../../../tools/bench/peers/requestKind";

describe("the peers benchmark's kinds of requests", () => {
  it("name the view, contract or block that a call reads", () => {
    const names = new Map([
      ["0x12345678", "laneState"],
      ["0xabcd", "Gateway"],
    ]);
    const calls = [
      { method: "eth_call", params: [{ data: "0x1234567800ff" }] },
      { method: "eth_call", params: [{ input: "0x8765432100ff" }] },
      { method: "eth_getProof", params: ["0xABcd"] },
      { method: "eth_getLogs", params: [{ toBlock: "latest" }] },
      { method: "eth_getBlockByNumber", params: ["0x10"] },
      { method: "eth_chainId" },
    ];
    expect(calls.map((call) => requestKind(call, names))).to.deep.equal([
      "eth_call laneState",
      "eth_call 0x87654321",
      "eth_getProof Gateway",
      "eth_getLogs to latest",
      "eth_getBlockByNumber by number",
      "eth_chainId",
    ]);
  });
});
