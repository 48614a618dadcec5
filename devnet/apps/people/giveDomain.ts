import { Wallet, hexlify, randomBytes } from "ethers";
import { COS_TOKEN } from "../../../protocol/abi/cosToken";
import { NAMES } from "../../../protocol/abi/names";
import { requireContract } from "../../../protocol/api/onchainConfig";
import { nameCommitment } from "../../../protocol/apps/people/nameClaims";
import { ContractClient } from "../../../sdk/chain/contractClient";
import { poll, withStudio } from "../../../sdk/command/studio";
import { ACCOUNTS } from "../../network";
import type { Seeding } from "../../seeding";

/** The domain under which a local site gives players free names. */
export const DOMAIN = "guest";

/**
 * Registers the site's domain for its sponsor account in the same way as an operator would, using a new key funded by
 * the faucet.
 */
export async function giveDomain({ site, network, fund }: Seeding): Promise<void> {
  const buyer = Wallet.createRandom();
  await fund(buyer.address);
  await withStudio({ site, key: buyer.privateKey, say: () => undefined }, async (studio) => {
    const { wallet, provider, contracts } = studio;
    const address = requireContract(contracts, "Names");
    const names = new ContractClient(address, NAMES, provider);
    const cos = new ContractClient(contracts.COSToken, COS_TOKEN, provider);
    const sponsor = await network.home.account(ACCOUNTS.sponsor).getAddress();
    const secret = hexlify(randomBytes(32));
    const commitment = nameCommitment(DOMAIN, sponsor, secret);
    await names.write(wallet, "commit", [commitment]);
    await cos.write(wallet, "approve", [address, await names.read("priceOf", [DOMAIN])]);
    const from = (await names.read("committedAt", [commitment])) + (await names.read("MIN_COMMITMENT_SECONDS", []));
    await poll("the time to buy the domain", async () => (await names.time()) >= from);
    await names.write(wallet, "register", [DOMAIN, sponsor, secret]);
  });
}
