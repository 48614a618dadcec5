import { setCode } from "@nomicfoundation/hardhat-network-helpers";
import { hexlify, id, toBeHex } from "ethers";
import { rulesOfCode } from "../../../sdk/rules/ruleBook";
import { assemble } from "../assemble";

const ADDRESS = "0x000000000000000000000000000000000000f12e";

const SIGNATURES = { outcome: "outcome(bytes)", play: "play(bytes,uint256,bytes)" };
/** The code that returns the state 0x00, and the code that returns the outcome of a game that is not over. */
const RETURN_STATE = "0x20 PUSH0 MSTORE 0x01 0x20 MSTORE 0x60 PUSH0 RETURN";
const RETURN_OUTCOME = "0x40 0x20 MSTORE 0x02 0x40 MSTORE 0xa0 PUSH0 RETURN";

/**
 * Installs admitted rules for two players that never end. The function `burning` copies 24 KB of code `rounds` times,
 * which takes exactly the returned gas. All functions except a burning `outcome` return the state 0x00.
 */
export async function deployFurnace(
  rounds: number,
  burning: keyof typeof SIGNATURES = "outcome",
): Promise<{ readonly address: string; readonly gas: number }> {
  const others = (loop: number): Uint8Array =>
    assemble(`PUSH0 CALLDATALOAD 0xe0 SHR ${id(SIGNATURES[burning]).slice(0, 10)} EQ ${toBeHex(loop, 1)} JUMPI
      ${RETURN_STATE}`);
  const at = others(0).length;
  const loop = assemble(`JUMPDEST ${toBeHex(rounds, 2)}
    JUMPDEST 0x6000 PUSH0 0xa0 CODECOPY 0x01 SWAP1 SUB DUP1 ${toBeHex(at + 4, 1)} JUMPI
    ${burning === "outcome" ? RETURN_OUTCOME : RETURN_STATE}`);
  const code = Uint8Array.from([...others(at), ...loop]);
  await setCode(ADDRESS, hexlify(code));
  const rules = await rulesOfCode(hexlify(code));
  const meter = { used: 0n };
  if (burning === "outcome") await rules.outcome(Uint8Array.of(0), 2n, meter);
  else await rules.play(Uint8Array.of(0), 0n, new Uint8Array(), meter);
  return { address: ADDRESS, gas: Number(meter.used) };
}
