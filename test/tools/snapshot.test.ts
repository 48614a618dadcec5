import { expect } from "chai";
import { differences, settled } from "../../tools/snapshots/differences";
import { abiOf, layoutOf, sizeOf } from "../../tools/snapshots/views";

describe("Contract snapshot tool", () => {
  it("lists added, removed, changed and reordered entries, one per line", () => {
    const before = { Gone: 1, Larger: 10, Same: ["a"], Changed: ["a", "b"], Moved: ["a", "b"] };
    const now = { Larger: 11, Same: ["a"], Changed: ["b", "c"], Moved: ["b", "a"], New: ["a"] };
    expect(differences(before, now)).to.deep.equal([
      "Changed - a",
      "Changed + c",
      "Gone is gone",
      "Larger 10 → 11",
      "Moved has another order",
      "New is new",
    ]);
    expect(differences(now, now)).to.deep.equal([]);
  });

  it("ignores gas changes of up to 0.1%, and reports larger ones", () => {
    const before = { send: 100_000, deliver: 100_000, gone: 1 };
    const now = settled(before, { send: 100_100, deliver: 99_899, new: 1 });
    expect(differences(before, now)).to.deep.equal(["deliver 100000 → 99899", "gone is gone", "new is new"]);
  });

  const compiled = {
    name: "Vault",
    deployedBytecode: "0x600160",
    abi: [
      {
        type: "function",
        name: "pay",
        stateMutability: "payable",
        inputs: [
          { name: "to", type: "address" },
          { name: "amount", type: "uint256" },
        ],
        outputs: [],
      },
      { type: "error", name: "Empty", inputs: [] },
    ],
    output: {
      storageLayout: {
        storage: [
          { label: "_owner", slot: "0", offset: 0, type: "t_address" },
          { label: "_pots", slot: "1", offset: 0, type: "t_mapping(t_uint256,t_struct(Pot)7_storage)" },
          { label: "_spare", slot: "2", offset: 0, type: "t_struct(Pot)7_storage" },
        ],
        types: {
          t_address: { label: "address" },
          t_uint128: { label: "uint128" },
          "t_mapping(t_uint256,t_struct(Pot)7_storage)": { label: "mapping(uint256 => struct Pot)" },
          "t_struct(Pot)7_storage": {
            label: "struct Pot",
            members: [
              { label: "open", slot: "0", offset: 0, type: "t_uint128" },
              { label: "paid", slot: "0", offset: 16, type: "t_uint128" },
            ],
          },
        },
      },
    },
  };

  it("lists each storage variable's slot and offset, and each struct's members only once", () => {
    expect(layoutOf(compiled)).to.deep.equal([
      "0:0 _owner: address",
      "1:0 _pots: mapping(uint256 => struct Pot)",
      "struct Pot 0:0 open: uint128",
      "struct Pot 0:16 paid: uint128",
      "2:0 _spare: struct Pot",
    ]);
  });

  it("reports a contract's bytecode size and its ABI", () => {
    expect(sizeOf(compiled)).to.equal(3);
    expect(abiOf(compiled)).to.deep.equal(["error Empty()", "function pay(address to, uint256 amount) payable"]);
  });

  it("throws if the compiler output has no storage layout", () => {
    expect(() => layoutOf({ ...compiled, output: {} })).to.throw(Error, /Vault/);
  });
});
