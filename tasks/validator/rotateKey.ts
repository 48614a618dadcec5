import { task } from "hardhat/config";
import { openSession } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { fromWhenOn } from "../explain";
import { keyWithConsent, openRegistry, withKeyParams, type KeyArgs } from "./registry";
import { requireKeyOfNetwork } from "./keyNetwork";

interface RotateKeyArgs extends CommonArgs, KeyArgs {}

withKeyParams(
  withCommonParams(task("validator:rotate-key", "Replaces your validator's signing key, starting with the next epoch")),
).setAction(async (args: RotateKeyArgs, hre): Promise<{ readonly signer: string }> => {
  const session = await openSession(hre, args);
  const { registry, address } = await openRegistry(session);
  const { address: operator } = await session.signer();
  const { signer, consent } = await keyWithConsent(registry, operator, args);
  await requireKeyOfNetwork(session, signer, args.keystore);
  const before = (await registry.operatorOf(operator)).signer;
  const data = registry.interface.encodeFunctionData("setSigner", [signer, consent]);
  await submit(session, `Replace the signing key ${before} with ${signer}`, { to: address, data });
  const due = await registry.publishableFrom();
  session.say(
    `  the new key takes effect in the next epoch (qcp:rotate, ${fromWhenOn(due, await session.time())}). Before ` +
      "then, the relayer must be running with the new key as nextSigner and the old key as signer. It then switches " +
      "by itself. Keep the old key until `relayer status` says that it can be removed.",
  );
  return { signer };
});
