import type { Deployment } from "../deployment";
import { finding, type Finding } from "../finding";

/** Compares `World` and `Files` with the parameters and the record. */
export async function verifyWorld(deployment: Deployment): Promise<readonly Finding[]> {
  const { world, files, games, parameters, deploymentFile } = deployment;
  if (world === undefined || files === undefined || games === undefined || parameters.world === undefined) return [];
  const { AccessManager, COSToken, COSStaking, Marketplace, RevenueSplitter, World } = deploymentFile.contracts;
  const { developer } = await games.registry.gameOf(await world.GAME());
  return [
    finding("World COS", COSToken?.address, await world.COS()),
    finding("World MARKET", Marketplace?.address, await world.MARKET()),
    finding("World LAND_PRICE", parameters.world.landPrice, await world.LAND_PRICE()),
    finding("World game's developer", World?.address, developer),
    finding("Files authority", AccessManager?.address, await files.authority()),
    finding("Files COS", COSToken?.address, await files.COS()),
    finding("Files STAKING", COSStaking?.address, await files.STAKING()),
    finding("Files SPLITTER", RevenueSplitter?.address, await files.SPLITTER()),
    finding("Files COMPLAINT_FEE", parameters.world.complaintFee, await files.COMPLAINT_FEE()),
  ];
}
