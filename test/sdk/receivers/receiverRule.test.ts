import { expect } from "chai";
import { ZeroAddress } from "ethers";
import { ethers } from "hardhat";
import { isToken, findLoss, knownLoss, type ReceiverChain } from "../../../sdk/receivers/receiverRule";
import { checkReceiver } from "../../../sdk/receivers/requireReceiver";
import { codeOf } from "../../support/failures";
import { namedWallet } from "../../support/namedWallet";

const RECEIVER = namedWallet("receiver").address;
const WORD = `0x${"1".padStart(64, "0")}`;
const isGuest = async (): Promise<boolean> => true;
const chainWith = (code: string, count = 0): ReceiverChain => ({
  call: async () => WORD,
  getCode: async () => code,
  getTransactionCount: async () => count,
});

describe("The rule for receivers", () => {
  it("refuses the zero address and a known contract, however the address is written", () => {
    const contracts = [["Rollup", RECEIVER]] as const;
    expect(knownLoss(ZeroAddress, {})).to.deep.equal({ reason: "zero" });
    for (const written of [RECEIVER, RECEIVER.toLowerCase(), RECEIVER.slice(2)]) {
      expect(knownLoss(written, { contracts })).to.deep.equal({ reason: "contract", name: "Rollup" });
    }
    expect(knownLoss(RECEIVER, { contracts: [["Rollup", undefined]] })).to.equal(undefined);
  });

  for (const [name, accepted] of [
    ["EcosystemVault", ["token"]],
    ["AirdropVesting", ["token"]],
    ["AdvisorsVesting", ["token", "native"]],
    ["StakeGovernor", ["token", "native"]],
    ["RollupVault", []],
    ["VestingFactory", []],
    ["ReleaseSchedule", []],
  ] as const) {
    it(`accepts ${name} for these payments only: ${accepted.join(", ") || "none"}`, () => {
      const payments = ["token", "native", undefined] as const;
      const passed = payments.filter((payment) => !knownLoss(RECEIVER, { contracts: [[name, RECEIVER]], payment }));
      expect(passed).to.deep.equal(accepted);
    });
  }

  it("recognizes a token that nobody has listed, and accepts another contract", async () => {
    const token = await ethers.deployContract("TaxingERC20Mock", [RECEIVER, 1n]);
    const other = await ethers.deployContract("TicTacToe");
    const sources = { chain: ethers.provider, isGuest };
    expect(await findLoss(await token.getAddress(), sources)).to.deep.equal({ reason: "contract", name: "token" });
    expect(await findLoss(await other.getAddress(), sources)).to.equal(undefined);
  });

  it("accepts an account that delegates its code, even to a token", async () => {
    expect(await findLoss(RECEIVER, { chain: chainWith(`0xef0100${RECEIVER.slice(2)}`) })).to.equal(undefined);
  });

  it("refuses a guest only if the address is unused and the sequencer answers", async () => {
    const down = (): Promise<boolean> => Promise.reject(new Error("unavailable"));
    expect(await findLoss(RECEIVER, { chain: chainWith("0x"), isGuest })).to.deep.equal({ reason: "guest" });
    expect(await findLoss(RECEIVER, { chain: chainWith("0x", 1), isGuest })).to.equal(undefined);
    expect(await findLoss(RECEIVER, { chain: chainWith("0x"), isGuest: down })).to.equal(undefined);
  });

  for (const message of [
    "gas uint64 overflow",
    "invalid jump destination",
    "stack underflow (0 <=> 1)",
    "out of gas",
  ]) {
    it(`takes a contract for no token if BSC's node answers "${message}"`, async () => {
      expect(await isToken({ call: () => Promise.reject(new Error(message)) }, ethers.ZeroAddress)).to.equal(false);
    });
  }

  it("throws CHAIN_FAILED instead of accepting a contract that the node fails to call", async () => {
    const chain = { ...chainWith("0x60"), call: () => Promise.reject(new Error("503")) };
    expect(await codeOf(checkReceiver(RECEIVER, { chain }))).to.equal("CHAIN_FAILED");
  });
});
