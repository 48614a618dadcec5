import { time } from "@nomicfoundation/hardhat-network-helpers";
import { ethers } from "hardhat";
import type { Deployment } from "../../../deploy/deployment";
import { createEas } from "../../../devnet/apps/eas/createEas";
import { attestedIn } from "../../../protocol/apps/eas/eas";
import {
  ATTESTATION_KINDS,
  encodeAttest,
  encodeRevoke,
  type AttestationContent,
  type AttestationKind,
} from "../../../protocol/apps/eas/attestations";
import { mined } from "../../../sdk/chain/mined";
import { EasReader, type EasSource } from "../../../sdk/eas/easReader";

export type EasScene = Awaited<ReturnType<typeof easScene>>;

/** Adds EAS to a deployment, with four accounts by their lowercase addresses. @param kinds Schemas to register. */
export async function easScene(
  { deploymentFile, qscFactory, parameters }: Deployment,
  kinds: readonly AttestationKind[] = ATTESTATION_KINDS,
) {
  const [farm = "", mill = "", shop = "", stranger = ""] = (await ethers.getSigners())
    .slice(-4)
    .map(({ address }) => address.toLowerCase());
  const eas = await createEas(await ethers.getSigner(stranger));
  /** Returns the id of the attestation that a call has written. */
  const send = async (from: string, data: string, to = eas): Promise<string> => {
    const sent = await (await ethers.getSigner(from)).sendTransaction({ to, data });
    return attestedIn((await mined(sent)).logs, eas, from) ?? "";
  };
  const call = (to: string, data: string) => ethers.provider.call({ to, data });
  const reader = async (list?: EasSource["list"]) =>
    new EasReader({ eas, factory: `${qscFactory.target}`, now: await time.latest(), call, list });
  for (const kind of kinds) await (await reader()).register(kind, ({ to, data }) => send(stranger, data, to));
  const write = (from: string, content: AttestationContent) => send(from, encodeAttest(content));
  return {
    farm,
    mill,
    shop,
    stranger,
    eas,
    send,
    reader,
    write,
    deploymentFile: { ...deploymentFile, external: { EAS: { address: eas, block: 0 } } },
    certifier: qscFactory.connect(await ethers.getSigner(parameters.multisig)),
    step: (from: string, lot: string, subject?: string, refersTo?: string) =>
      write(from, { kind: "trace", text: "Done", lot, subject, refersTo }),
    revoke: (from: string, kind: AttestationKind, uid: string) => send(from, encodeRevoke([{ kind, uid }])),
  };
}
