import { MaxUint256, Wallet, parseEther } from "ethers";
import type { AbiTypes, Args, FunctionName } from "../../../protocol/contractAbi";
import { ContractClient } from "../../../sdk/chain/contractClient";
import { COS_TOKEN } from "../../../protocol/abi/cosToken";
import { WORLD } from "../../../protocol/abi/world";
import { requireContract } from "../../../protocol/api/onchainConfig";
import { fileIdOf } from "../../../protocol/files/blocks";
import { digestOf } from "../../../protocol/files/cid";
import { jsonFile, type UserCreation } from "../../../protocol/files/scene";
import { mined } from "../../../sdk/chain/mined";
import { withStudio, type Studio } from "../../../sdk/command/studio";
import { uploadFiles } from "../../../sdk/files/uploadFiles";
import { lockFile } from "../../../sdk/nostr/lock";
import { relayInfo } from "../../../sdk/nostr/relayInfo";
import { CROWN, TOP_HAT, TREASURE, townPlan } from "./townPlan";
import type { Seeding } from "../../seeding";

/**
 * A fixed gas limit that is enough for every call. Estimating gas would fail while the previous transaction is still
 * pending.
 */
const GAS = 500_000;

const CREATIONS: readonly (Omit<UserCreation, "model"> & { readonly model?: Uint8Array; readonly price: string })[] = [
  {
    kind: "ticket",
    name: "Treasury ticket",
    description: "Shows what the Treasury holds, east of the plaza.",
    price: "5",
  },
  { kind: "wearable", name: "Top hat", description: "For an evening at the tables.", model: TOP_HAT, price: "10" },
  { kind: "wearable", name: "Crown", description: "No game comes with it.", model: CROWN, price: "50" },
];

/**
 * Builds the example town of a local network in the same way as any user could, with a new key, funds from the faucet,
 * and the site's upload API.
 */
export async function seedTown({ site, fund }: Seeding): Promise<void> {
  const builder = Wallet.createRandom();
  await fund(builder.address);
  await withStudio({ site, key: builder.privateKey, say: () => undefined }, build);
}

async function build({ server: { origin }, network, wallet, provider, contracts }: Studio): Promise<void> {
  const worldAddress = requireContract(contracts, "World");
  const world = new ContractClient(worldAddress, WORLD, provider);
  const cos = new ContractClient(contracts.COSToken, COS_TOKEN, provider);
  let nonce = 0;
  const send = <Abi extends AbiTypes, Name extends FunctionName<Abi>>(
    to: ContractClient<Abi>,
    name: Name,
    ...args: Args<Abi, Name>
  ) =>
    wallet.sendTransaction({
      to: to.address,
      data: to.abi.encodeFunctionData(name, args),
      nonce: nonce++,
      gasLimit: GAS,
    });

  const creations = [];
  for (const { model, price, ...texts } of CREATIONS) {
    const metadata = jsonFile({ ...texts, ...(model && { model: fileIdOf(model) }) });
    const sent = await send(world, "publish", `ipfs://${fileIdOf(metadata).cid}`, 1_000, false, 500, parseEther(price));
    creations.push({ sent, files: model ? [metadata, model] : [metadata] });
  }
  await send(cos, "approve", worldAddress, MaxUint256);
  const ids: string[] = [];
  for (const { sent, files } of creations) {
    const priced = (await mined(sent)).logs.find(({ address }) => address === worldAddress);
    ids.push(`${BigInt(priced?.topics[1] ?? 0)}`);
    await uploadFiles(origin, files, { creation: ids.at(-1) as string });
  }

  const lock = { item: ids[0] as string, keyServer: (await relayInfo(origin)).keyServer };
  const treasure = await lockFile(TREASURE, lock);
  const parcels = [];
  for (const { x, y, scene, files } of townPlan(Object.values(network.games), { ...fileIdOf(treasure), lock })) {
    const bytes = jsonFile(scene);
    const isLocked = scene.models.some((model) => model.lock);
    await send(world, "claim", x, y);
    const sent = await send(world, "build", x, y, digestOf(fileIdOf(bytes).cid), bytes.length);
    parcels.push({ x, y, sent, files: [bytes, ...files, ...(isLocked ? [treasure] : [])] });
  }
  const uploaded = new Set<Uint8Array>();
  for (const { x, y, sent, files } of parcels) {
    await mined(sent);
    await uploadFiles(
      origin,
      files.filter((file) => !uploaded.has(file)),
      { parcel: [x, y] },
    );
    for (const file of files) uploaded.add(file);
  }
}
