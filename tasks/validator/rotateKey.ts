import { task } from "hardhat/config";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { fromWhenOn } from "../explain";
import { keyWithConsent, openRegistry, withKeyParams, type KeyArgs } from "./registry";

interface RotateKeyArgs extends CommonArgs, KeyArgs {}

withKeyParams(
  withCommonParams(
    task("validator:rotate-key", "Replaces the signing key of the validator that sends, from the next epoch"),
  ),
).setAction(async (args: RotateKeyArgs, hre): Promise<{ readonly signer: string }> => {
  const session = await openSession(hre, args);
  const { registry, address } = await openRegistry(session);
  const { address: operator } = await session.signer();
  const { signer, consent } = await keyWithConsent(registry, operator, args);
  const before = (await registry.operatorOf(operator)).signer;
  const data = registry.interface.encodeFunctionData("setSigner", [signer, consent]);
  await submit(session, `Replace the signing key ${before} by ${signer}`, { to: address, data });
  const due = await registry.publishableFrom();
  session.say(
    `  the next epoch has it (qcp:rotate, ${fromWhenOn(due, await session.time())}); ` +
      "until then the old key signs. Then name the new one in the relayer's `signer`, restart it, and destroy the old one",
  );
  return { signer };
});
