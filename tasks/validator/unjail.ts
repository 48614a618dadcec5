import { task } from "hardhat/config";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { openRegistry, STATUS_LABELS } from "./registry";

/** Returning costs more than estimated if a seat becomes free first, because the active set is then rewritten. */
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
  const consequence =
    status === "active"
      ? "its key is in the next epoch"
      : "the active set is full. Relayers move it into the set once it has more delegated COS than the weakest validator";
  session.say(`  ${operator} is ${status}: ${consequence}`);
  return { status };
});
