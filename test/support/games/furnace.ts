import { setCode } from "@nomicfoundation/hardhat-network-helpers";
import { hexlify, id, toBeHex } from "ethers";
import { rulesOfCode } from "../../../sdk/rules/ruleBook";
import { assemble } from "../assemble";

const ADDRESS = "0x000000000000000000000000000000000000f12e";

/**
 * Installs admitted rules for two players that never end. `outcome` copies 24 KB of code `rounds` times, which takes
 * exactly the returned gas; all other functions return the state 0x00.
 */
export async function deployFurnace(rounds: number): Promise<{ readonly address: string; readonly gas: number }> {
  const others = (outcome: number): Uint8Array =>
    assemble(`PUSH0 CALLDATALOAD 0xe0 SHR ${id("outcome(bytes)").slice(0, 10)} EQ ${toBeHex(outcome, 1)} JUMPI
      0x20 PUSH0 MSTORE 0x01 0x20 MSTORE 0x60 PUSH0 RETURN`);
  const at = others(0).length;
  const outcome = assemble(`JUMPDEST ${toBeHex(rounds, 2)}
    JUMPDEST 0x6000 PUSH0 0xa0 CODECOPY 0x01 SWAP1 SUB DUP1 ${toBeHex(at + 4, 1)} JUMPI
    0x40 0x20 MSTORE 0x02 0x40 MSTORE 0xa0 PUSH0 RETURN`);
  const code = Uint8Array.from([...others(at), ...outcome]);
  await setCode(ADDRESS, hexlify(code));
  const meter = { used: 0n };
  await (await rulesOfCode(hexlify(code))).outcome(Uint8Array.of(0), 2n, meter);
  return { address: ADDRESS, gas: Number(meter.used) };
}
