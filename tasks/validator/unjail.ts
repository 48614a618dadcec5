import { task } from "hardhat/config";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { openRegistry, STATUS_LABELS } from "./registry";

/** Returning costs more than estimated if someone takes the free seat first, because all active bonds are then read. */
const MIN_GAS_LIMIT = 1_000_000n;

withCommonParams(
  task("validator:unjail", "Returns your jailed validator to the validator set, within seven days of being jailed"),
).setAction(async (args: CommonArgs, hre): Promise<{ readonly status: string }> => {
  const session = await openSession(hre, args);
  const { registry, address } = await openRegistry(session);
  const { address: operator } = await session.signer();
  const data = registry.interface.encodeFunctionData("unjail");
  await submit(session, `Return ${operator} to the validator set`, { to: address, data, minGasLimit: MIN_GAS_LIMIT });
  const status = STATUS_LABELS[Number((await registry.operatorOf(operator)).status)] ?? "unknown";
  session.say(`  ${operator} is ${status}${status === "active" ? ": its key is in the next epoch" : ""}`);
  return { status };
});
