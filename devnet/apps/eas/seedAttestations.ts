import { NonceManager, Wallet, hexlify, randomBytes, sha256, toUtf8Bytes, type Signer } from "ethers";
import { attestedIn } from "../../../protocol/apps/eas/eas";
import { ATTESTATION_KINDS, encodeAttest, type AttestationContent } from "../../../protocol/apps/eas/attestations";
import { mined } from "../../../sdk/chain/mined";
import { EasReader } from "../../../sdk/eas/easReader";
import { ACCOUNTS } from "../../network";
import type { Seeding } from "../../seeding";

/** The hash of the file that `echo "Organic tea"` writes. */
const CERTIFICATE = sha256(toUtf8Bytes("Organic tea\n"));

/**
 * Registers the EAS schemas and creates example attestations: a product trace, a trace that forks, a notice, and a
 * credit record with its subject's consent.
 */
export async function seedAttestations({ network: { home }, fund }: Seeding): Promise<void> {
  const { provider, deployment } = home;
  const eas = deployment.parameters.apps.eas?.address as string;
  const firm = async (): Promise<Signer> => {
    const wallet = Wallet.createRandom(provider);
    await fund(wallet.address);
    return new NonceManager(wallet);
  };
  // The farm uses the local token issuer's account, because that account is certified.
  const farm = home.account(ACCOUNTS.issuer);
  const mill = await firm();
  const shop = await firm();
  const call = (to: string, data: string) => provider.call({ to, data });
  const reader = new EasReader({ eas, factory: await deployment.qscFactory.getAddress(), now: 0, call });
  for (const kind of ATTESTATION_KINDS) {
    await reader.register(kind, (it) => mined(mill.sendTransaction(it)));
  }
  const write = async (writer: Signer, content: AttestationContent, subject?: Signer) => {
    const data = encodeAttest({ ...content, subject: await subject?.getAddress() });
    const receipt = await mined(writer.sendTransaction({ to: eas, data }));
    return attestedIn(receipt.logs, eas, await writer.getAddress());
  };

  const tea = { kind: "trace", lot: "TEA-7" } as const;
  const honey = { kind: "trace", lot: "HONEY-3" } as const;
  const picked = await write(farm, { ...tea, text: "Picked, 400 kg", document: CERTIFICATE }, mill);
  const packed = await write(mill, { ...tea, text: "Dried and packed", refersTo: picked }, shop);
  await write(shop, { ...tea, text: "On the shelf", refersTo: packed });
  const refersTo = await write(farm, { ...honey, text: "Harvested, 50 kg" }, mill);
  await write(mill, { ...honey, text: "50 kg sold to the shop", refersTo }, shop);
  await write(mill, { ...honey, text: "50 kg sold abroad", refersTo });
  await write(farm, { kind: "notice", text: "Our tea is organic from this year on", document: CERTIFICATE });
  const document = hexlify(randomBytes(32));
  await write(shop, { kind: "consent", document, refersTo: await write(farm, { kind: "credit", document }, shop) });
}
