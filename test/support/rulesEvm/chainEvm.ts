import { dataLength, dataSlice, getBytes, hexlify, toBeHex } from "ethers";
import type { EthereumProvider } from "hardhat/types";
import type { CallResult } from "../../../sdk/rules/engine/rulesEvm";
import { assemble } from "../assemble";

const PROBE = "0x00000000000000000000000000000000000000aa";
const TARGET = "0x00000000000000000000000000000000000000bb";
const CALL_GAS = "0xe00000";

/** Calls the target with its own calldata; returns the success, the gas between two GAS, and what the target returned. */
const probeOf = (gas: number): Uint8Array =>
  assemble(`
    CALLDATASIZE PUSH0 PUSH0 CALLDATACOPY
    GAS PUSH0 PUSH0 CALLDATASIZE PUSH0 ${TARGET} ${toBeHex(gas, 4)} STATICCALL GAS
    SWAP2 SWAP1 PUSH0 MSTORE SUB 0x20 MSTORE
    RETURNDATASIZE PUSH0 0x40 RETURNDATACOPY
    RETURNDATASIZE 0x40 ADD PUSH0 RETURN`);

/** The EVM of Hardhat's chain, asked without a transaction. */
export class ChainEvm {
  private constructor(
    private readonly provider: EthereumProvider,
    /** Gas that the probe uses for the call itself. */
    private readonly overhead: number,
  ) {}

  static async create(provider: EthereumProvider): Promise<ChainEvm> {
    const { gasUsed } = await new ChainEvm(provider, 0).run(assemble("STOP"), new Uint8Array(0), 0);
    return new ChainEvm(provider, gasUsed);
  }

  async run(code: Uint8Array, data: Uint8Array, gas: number): Promise<CallResult> {
    const response = (await this.provider.send("eth_call", [
      { to: PROBE, data: hexlify(data), gas: CALL_GAS },
      "latest",
      { [PROBE]: { code: hexlify(probeOf(gas)) }, [TARGET]: { code: hexlify(code) } },
    ])) as string;
    const gasUsed = Number(dataSlice(response, 32, 64)) - this.overhead;
    const output = dataLength(response) === 64 ? new Uint8Array(0) : getBytes(dataSlice(response, 64));
    if (BigInt(dataSlice(response, 0, 32)) === 1n) return { kind: "returned", output, gasUsed };
    // The chain tells a failure from a revert only by these.
    return { kind: gasUsed === gas && output.length === 0 ? "failed" : "reverted", output, gasUsed };
  }
}
